# The targets that people type; `make` alone lists them, from the comments after `##`.
# All other targets are internal: tools/internal.mk has the steps behind these.

# Port of `make serve`.
PORT ?= 8080
# Public address of the page: `make dist URL=https://example.org/crashpoint/`.
URL ?=
# Folder that `make dist` writes.
DIST ?= dist
# Parts of the names of the tests to run: `make test-browser ONLY='editing:: saved::'`.
ONLY ?=
# Stages that `make test-all` leaves out: `WITHOUT='action conformance-java'`.
WITHOUT ?=
# Arguments of the conformance tests (tests/external/conformance/README.md).
CONFORMANCE ?=

.DEFAULT_GOAL := help
include tools/internal.mk

serve: build-module ## serve the page on 127.0.0.1, and build it again after each change; PORT=8080
	@echo "Open http://127.0.0.1:$(PORT)/ when Trunk prints 'success'. Stop with Ctrl-C."
	@$(WITH) trunk --offline=true serve --port $(PORT)

test: format ## formatter and native tests, on a sample of the presets; needs only Rust; ONLY=search::
	@tools/test $(ONLY)

# The lanes of a phase run side by side. The first has the stages that wait for browsers and servers or use one core; the second fills
# the idle time. The Java clients run in real time, and so alone. The page is built once, optimised, as users get it.
test-all: export CRASHPOINT_ALL := 1
test-all: ## all tests and linters, on more presets; first names the browsers, servers and tools that it will install
	@tools/setup --announce page $(TEST_JOBS)
	@tools/stages $(call stages,format) $(call stages,install-tools build-optimised-page | build-tests oracle action library check-native check-wasm) \
		$(call stages,$(RELEASE_STAGES) conformance dead-code scripts test-tools diagrams parts | native) \
		$(call stages,conformance-java)

test-browser: tools-browser build-program $(PAGE)/index.html ## the page in Chromium; ONLY=dragging::, RELEASE=1 for the optimised module
	CRASHPOINT_DIST=$(PAGE) $(EXTERNAL_TEST) browser -- $(ONLY)

test-reports: tools-cargo ## compare verdict, offers and cause of all public reports with their golden file
	ALL_REPORTS=1 cargo test --locked --test main public_reports:: -- --ignored --nocapture

# The browser tests always serve a page, although these two visit only that of the installed program.
test-install: export CRASHPOINT_DIST := $(OPTIMISED_PAGE)
test-install: package tools-browser ## install the package and the last commit outside the checkout, and drag a crash in each
	tools/installs package
	tools/installs git

lint: check-native check-wasm dead-code scripts ## Clippy, dead code, the build of the documentation, ShellCheck, ESLint and TypeScript

conformance: tools-conformance ## compare the engine with real PostgreSQL, RabbitMQ and NATS; CONFORMANCE='database --seed 7'
	$(EXTERNAL_TEST) conformance -- $(CONFORMANCE)

conformance-current: tools-conformance tools-servers ## the same with PostgreSQL 18 and RabbitMQ 4 from conda-forge
	$(EXTERNAL_TEST) conformance -- --servers "$$($(WITH) printenv CRASHPOINT_SERVERS)" $(CONFORMANCE)

conformance-java: build-java tools-conformance ## the same with Kafka, Artemis and their Java clients
	$(EXTERNAL_TEST) conformance -- java $(CONFORMANCE)

# `cargo doc` shows only what users call.
docs: tools-cargo ## open the documentation of all modules, private items included
	$(DOCUMENT) --open

# `crashpoint share` reads the address when it is compiled.
dist: export CRASHPOINT_URL := $(URL)
dist: tools-release ## build the page to publish, in dist/; URL=https://… is the address that its links will have
	$(call step,1,compiling and optimising the module; on two cores its last crate and wasm-opt are silent for 5 to 15 minutes)
	mkdir -p $(DIST)
	$(TRUNK_RELEASE) --dist $(DIST)
	$(call finish,$(DIST),tools/split.mjs,cargo run --locked --)

# On loopback the page needs neither two parts nor a first view, so the package has it as Trunk writes it.
package: build-optimised-page ## build the package that holds the page, in target/package/
	$(WITH) tools/package $(OPTIMISED_PAGE)

# `make dist` draws the published copy of the first picture in the same way.
screenshot: tools-pictures page ## draw the pictures and the animation of the manual from the page
	$(WITH) node tools/screenshot.mjs dist page/screenshot.png docs/pictures
	$(WITH) node tools/animation.mjs dist docs/pictures/gesture.gif

# The page is measured beside a minimal Yew page; both are built like `make dist`. The browser driver is a debug build.
BENCH := target/bench
bench: tools-wasm tools-release ## measure the engine, Wasm, download size, drag steps and waits; EARLIER=FOLDER compares with a clone that has run it
	$(WITH) cargo bench -q --locked --bench engine
	$(WITH) cargo bench -q --locked --bench cores
	$(WITH) cargo bench -q --locked $(EXTERNAL) --bench search
	WASM_BINDGEN_TEST_TIMEOUT=1200 $(WITH) cargo test --locked --profile wasm-release --target wasm32-unknown-unknown --features test-rooms --bench wasm -- --nocapture
	$(TRUNK_RELEASE) --dist $(BENCH)
	$(TRUNK_RELEASE) --dist $(BENCH)/minimal --example minimal benches/minimal/index.html
	$(WITH) node tools/weigh.mjs $(BENCH) $(BENCH)/minimal
	$(WITH) node tools/split.mjs $(BENCH)
	$(WITH) node tools/first-content.mjs $(BENCH)
	$(WITH) cargo run -q --locked -- pages $(BENCH)
	$(WITH) node benches/loading.mjs $(BENCH)
	$(WITH) node benches/typing.mjs $(BENCH)
	$(WITH) node benches/growth.mjs target/release/crashpoint $(EARLIER:%=%/target/release/crashpoint)
	$(WITH) node benches/waits.mjs commands target/release/crashpoint $(EARLIER:%=%/target/release/crashpoint)
	$(WITH) node benches/waits.mjs page target/release/crashpoint $(BENCH) $(EARLIER:%=%/$(BENCH))
	$(WITH) node benches/waits.mjs drags target/release/crashpoint $(BENCH) $(EARLIER:%=%/$(BENCH))
	$(WITH) node benches/waits.mjs answers target/release/crashpoint $(BENCH) $(EARLIER:%=%/$(BENCH))
	CRASHPOINT_DIST=$(BENCH) $(WITH) cargo test -q --locked $(EXTERNAL) --bench drag
