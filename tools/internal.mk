# Internal targets of the Makefile: builds, the stages of `make test-all`, and tools.
# To repeat a stage that has failed, give its name to make; `make test-all` also sets CRASHPOINT_ALL=1.

WITH := tools/with
EXTERNAL := -p crashpoint-external
EXTERNAL_TEST := $(WITH) cargo test -q --locked $(EXTERNAL) --test
# `--tests` and `--all-targets` would leave out the test that runs only by name.
ALL_TESTS := --test '*'
# This test builds the program once more, with the profile of the GitHub Action.
ACTION_TEST := the_steps_of_the_action_build_and_check
DOCUMENT := $(WITH) cargo doc -q --locked --features test-rooms --no-deps --document-private-items
# LLVM inlines a function into its only caller. With these costs it does so only for small ones: the module gets smaller, and
# tools/split.mjs can leave more functions out of the first part. The paths of the builder's home folder are removed, too.
RELEASE_FLAGS := -C llvm-args=-inline-instr-cost=400 -C llvm-args=-inline-call-penalty=2000 --remap-path-prefix=$(HOME)=~
WITH_RELEASE := CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS="$(RELEASE_FLAGS)" $(WITH)
TRUNK_RELEASE := $(WITH_RELEASE) trunk --offline=true build --release
# $(call cargo-wasm,COMMAND) has the profile of `make serve`, or with RELEASE=1 that of `make dist`.
cargo-wasm = $(if $(RELEASE),$(WITH_RELEASE),$(WITH)) cargo $(1) --locked --target wasm32-unknown-unknown --profile $(if $(RELEASE),wasm-release,page)

# Three builds of the page: as `make serve` has it; optimised, as Trunk writes it; and that one as `make dist` finishes it.
TEST_PAGE := target/site/served
OPTIMISED_PAGE := target/site/plain
SHIPPED_PAGE := target/site/shipped
PAGE := $(if $(RELEASE),$(OPTIMISED_PAGE),$(TEST_PAGE))
# Trunk optimises the module again on each call, so a page that is newer than its sources is kept. Files only: make would take the
# folders `page` and `tools` for the targets of these names.
PAGE_SOURCES := Cargo.toml Cargo.lock Makefile Trunk.toml build.rs index.html $(shell find locales page src styles tools -type f)

# No target of one word is a file, although some have the name of a folder.
.PHONY: $(shell sed -n 's/^\([a-z][a-z -]*\):.*/\1/p' Makefile tools/internal.mk)

help:
	@awk -F ':.* ## ' '/^[a-z-]+:.* ## / { printf "make %-20s %s\n", $$1, $$2 }' Makefile

# ---- Builds

build-module:
	@tools/module

# The page as `make serve` has it, in dist/. `crashpoint open` names this target if it has no page.
page: build-module
	$(WITH) trunk --offline=true build

build-test-page: $(TEST_PAGE)/index.html
$(TEST_PAGE)/index.html: $(PAGE_SOURCES)
	@tools/module
	mkdir -p $(@D)
	$(WITH) trunk --offline=true build --dist $(@D)

build-optimised-page: $(OPTIMISED_PAGE)/index.html
$(OPTIMISED_PAGE)/index.html: $(PAGE_SOURCES) | tools-release
	mkdir -p $(@D)
	$(TRUNK_RELEASE) --dist $(@D)

# Its first part is made for the front page only: to visit every preset takes minutes.
build-shipped-page: $(SHIPPED_PAGE)/index.html
$(SHIPPED_PAGE)/index.html: $(OPTIMISED_PAGE)/index.html | build-program
	rm -rf $(@D) $(@D).new
	cp -R $(OPTIMISED_PAGE) $(@D).new
	$(call finish,$(@D).new,tests/loading/split.mjs,$(or $(CARGO_TARGET_DIR),target)/debug/crashpoint)
	mv $(@D).new $(@D)

# $(call step,NUMBER,TEXT) announces a step of `make dist`.
step = @echo "== step $(1) of 5: $(2)"

# $(call finish,FOLDER,SPLITTER,PROGRAM) turns Trunk's output into the page that is shipped.
define finish
$(call step,2,using the page in Chromium to split its module in two)
$(WITH) node tools/publish.mjs $(1) $(URL)
$(WITH) node $(2) $(1)
$(call step,3,drawing the first view and weighing the download)
$(WITH) node tools/screenshot.mjs $(1) $(1)/screenshot.png
$(WITH) node tools/first-content.mjs $(1)
$(WITH) node tools/finish.mjs $(1)
$(call step,4,compiling the program and writing the plain pages)
$(WITH) $(3) pages $(1) $(if $(URL),--url $(URL))
$(call step,5,drawing the previews for chat programs)
$(WITH) node tools/previews.mjs $(1)
endef

build-tests: tools-cargo
	tools/test --no-run
	cargo test -q --locked --no-run --test mermaid
	cargo test -q --locked --no-run $(EXTERNAL)

# Builds the program by way of a small test. `cargo build` has other features, and would compile the library again.
build-program: tools-cargo
	cargo test -q --locked --no-run --test determinism

# The compiler is also the linter of the Java code.
JAVAC := javac --release 25 -Xlint:all -Xdoclint:all,-missing -Werror -proc:none
CONFORMANCE_SOURCES := tests/external/conformance
build-java: tools-java $(if $(filter --libraries,$(CONFORMANCE)),build-java-applications)
	rm -rf target/java && mkdir -p target/java
	$(WITH) sh -c '$(JAVAC) -cp "$$CRASHPOINT_CLASSPATH" -d target/java $(CONFORMANCE_SOURCES)/java/*.java'

build-java-applications: tools-libraries
	rm -rf target/applications
	$(WITH) sh -ec 'for name in camel debezium modulith; do $(JAVAC) -cp "$$CRASHPOINT_LIBRARIES/$$name/*" -d target/applications/$$name \
		$(CONFORMANCE_SOURCES)/applications/*.java $(CONFORMANCE_SOURCES)/applications/$$name/*.java; done'

# ---- Stages of `make test-all`

# $(call stages,LANES) is a phase for tools/stages, without the stages of WITHOUT.
stages = $(if $(filter-out $(WITHOUT),$(1)),'$(filter-out $(WITHOUT),$(1))')

RELEASE_STAGES := build-optimised-page wasm-optimised loading shipped safari browser-optimised

format: tools-cargo
	@tools/format

# With the tests that `make test` ignores. TESTED=1 leaves only those, after a `make test` with CRASHPOINT_ALL=1.
native: tools-cargo
	tools/test $(if $(TESTED),--ignored,--include-ignored) --skip $(ACTION_TEST)

# The engine beside a model checker.
oracle: tools-cargo
	$(EXTERNAL_TEST) oracle

wasm: tools-wasm
	WASM_BINDGEN_TEST_TIMEOUT=120 $(call cargo-wasm,test) --test determinism

check-native: format
	cargo clippy -q --locked --workspace --lib --bins --benches --examples $(ALL_TESTS) -- -D warnings
	RUSTDOCFLAGS="-D warnings" $(DOCUMENT)
	RUSTDOCFLAGS="-D warnings" cargo doc -q --locked -p crashpoint --lib --no-deps

check-wasm: tools-rust
	$(call cargo-wasm,clippy) -q --features test-rooms --lib --bins --test determinism --bench wasm --example minimal -- -D warnings

# The two builds that users get, whose rooms are private.
UNUSED := -q --lib --message-format json -- -A clippy::all --force-warn dead_code
dead-code: tools-rust tools-lint
	mkdir -p target/tmp
	cargo clippy --locked -p crashpoint $(UNUSED) >target/tmp/unused-native.json
	$(call cargo-wasm,clippy) -p crashpoint $(UNUSED) >target/tmp/unused-wasm.json
	$(WITH) node tools/dead-code.mjs target/tmp/unused-native.json target/tmp/unused-wasm.json

# The library without the command line, and a released program against it. The second call only names what the first has built.
# Cargo gives each library a folder of its own.
LINT_LIBRARY = cargo clippy -q --locked --lib --no-default-features $(1) -- -D warnings
library: tools-cargo
	$(call LINT_LIBRARY)
	built=$$($(call LINT_LIBRARY,--message-format json) | grep -o '[^"]*/libcrashpoint-[^"]*\.rmeta') && \
		for folder in "$${built%/crashpoint/*/out/*}"/*/*/out; do set -- "$$@" -L dependency="$$folder"; done && \
		rustc --edition 2024 --emit metadata --out-dir target/tmp --extern crashpoint="$$built" "$$@" tests/released/fc2d028/user.rs

scripts: tools-lint
	$(WITH) tools/lint

# The scripts of `tools`, with a mock of each source.
test-tools: tools-lint tools-rust
	$(WITH) node --test tests/tools/*.mjs

# Mermaid's own parser reads the diagrams that the program writes.
diagrams: tools-diagrams
	$(WITH) cargo test -q --locked --test mermaid

action: tools-cargo
	cargo test -q --locked --test main -- --ignored $(ACTION_TEST)

# The tool that splits the Wasm module of a release.
parts: tools-binaryen
	$(WITH) node --test tests/wasm_parts.mjs

wasm-optimised: RELEASE := 1
wasm-optimised: wasm

# All browser tests, on the optimised module.
browser-optimised:
	@$(MAKE) --no-print-directory test-browser RELEASE=1

# The page in two parts on a slow or broken network, and its service worker.
loading: tools-release build-optimised-page
	CRASHPOINT_DIST=$(OPTIMISED_PAGE) $(WITH) node --test tests/loading.mjs

# The page as `make dist` ships it, in Chromium and Firefox.
shipped: tools-shipped build-shipped-page
	CRASHPOINT_SHIPPED=$(SHIPPED_PAGE) $(WITH) node --test tests/shipped.mjs

# The page in WebKit, and what iOS needs.
safari: tools-safari build-optimised-page
	CRASHPOINT_DIST=$(OPTIMISED_PAGE) $(WITH) xvfb-run -a -s '-screen 0 1920x1200x24' node --test tests/safari/*.mjs

# ---- Tools

# The jobs of tools/setup that `make test-all` needs, besides `page`.
TEST_JOBS := wasm diagrams lint conformance release shipped safari $(if $(filter conformance-java,$(WITHOUT)),,java)

# Before the lanes that use them: two installations at once would collide. A stage whose tools are still missing reports that itself.
install-tools:
	@for job in $(TEST_JOBS); do tools/setup $$job || true; done

# tools/stages knows a missing program by a failed target `tools-…`.
tools-cargo tools-rust tools-page tools-browser tools-wasm tools-diagrams tools-lint tools-binaryen tools-release tools-shipped tools-safari tools-pictures tools-servers tools-java tools-libraries:
	@tools/setup $(@:tools-%=%)

# A failed installation is ignored here: the tests report a missing server.
tools-conformance: tools-cargo
	-@tools/setup conformance
