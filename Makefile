# Start with `make serve` or `make test`: both install missing tools (tools/setup).
# With the tools installed, plain `trunk serve`, `cargo test` and `cargo run -- ...` work too.

PORT ?= 8080
# Public address of the page: `make dist URL=https://example.org/crashpoint/`.
URL ?=
WITH := tools/with
# Tests that also run in Wasm. The other files under tests/ are native.
WASM_TESTS := --test determinism
# The features that tests need. All native commands name all of them: each other set would compile the library again.
FEATURES := --features browser,conformance,mermaid,oracle
# Tests that `cargo test` runs only by name.
NAMED_TESTS := --test browser --test mermaid --test conformance
# LLVM inlines a function into its only caller. With these costs it does so only for small ones: the module gets smaller, and
# tools/split.mjs can leave more functions out of the first part. The paths of the builder's home folder are removed, too.
RELEASE_FLAGS := -C llvm-args=-inline-instr-cost=400 -C llvm-args=-inline-call-penalty=2000 --remap-path-prefix=$(HOME)=~
TRUNK_RELEASE := CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS="$(RELEASE_FLAGS)" $(WITH) trunk --offline=true build --release
# Arguments of the conformance tests. REALITY is the former name.
CONFORMANCE ?= $(REALITY)

.PHONY: help serve test check native wasm page browser diagrams parts loading conformance reality dist screenshot bench
.PHONY: tools-rust tools-page tools-browser tools-diagrams tools-conformance tools-release tools-binaryen

help:
	@echo "make serve        build the page and serve it on 127.0.0.1:$(PORT) (PORT=... for another port)"
	@echo "make test         run all tests: checks, native, Wasm, browser, diagrams, module parts, loading, conformance"
	@echo "make check        run the formatter, lints and the documentation build"
	@echo "make conformance  compare the engine with real PostgreSQL, RabbitMQ and NATS servers;"
	@echo "                  CONFORMANCE='database --seed 7' runs a part of it"
	@echo "make dist         build the optimised release in dist/ and print its sizes;"
	@echo "                  URL=https://... is the address that links and 'crashpoint share' will have"
	@echo "make screenshot   draw the README's picture from the page"
	@echo "make bench        measure the engine, Wasm, download size and drag steps"

serve: tools-page
	@echo "Building Crashpoint. Open http://127.0.0.1:$(PORT)/ when Trunk prints 'success'. Stop with Ctrl-C."
	@$(WITH) trunk --offline=true serve --port $(PORT)

# Fast tests first. Tools for the later ones are installed only after the earlier ones passed.
test: check native wasm browser diagrams parts loading conformance

check: tools-rust
	cargo fmt --check
	$(WITH) cargo clippy -q --locked --all-targets $(NAMED_TESTS) $(FEATURES) -- -D warnings
	$(WITH) cargo clippy -q --locked --target wasm32-unknown-unknown --lib --bins $(WASM_TESTS) --bench wasm --example minimal -- -D warnings
	RUSTDOCFLAGS="-D warnings" $(WITH) cargo doc -q --locked --no-deps --document-private-items

native: tools-rust
	$(WITH) cargo test -q --locked $(FEATURES)

wasm: tools-browser
	WASM_BINDGEN_TEST_TIMEOUT=120 $(WITH) cargo test --locked --target wasm32-unknown-unknown $(WASM_TESTS)

page: tools-page
	$(WITH) trunk --offline=true build

browser: tools-browser page
	$(WITH) cargo test -q --locked $(FEATURES) --test browser

# Mermaid's own parser reads the diagrams that the program writes.
diagrams: tools-diagrams
	$(WITH) cargo test -q --locked $(FEATURES) --test mermaid

# The tool that splits the Wasm module of a release.
parts: tools-binaryen
	$(WITH) node --test tests/wasm_parts.mjs

# The page in two parts on a slow or broken network, and its service worker.
loading: tools-release page
	$(WITH) node --test tests/loading.mjs

# Starts its own servers on loopback with temporary data folders. Without a server, its tests are skipped with a message.
conformance: tools-conformance
	$(WITH) cargo test -q --locked $(FEATURES) --test conformance -- $(CONFORMANCE)

# Former name of `make conformance`.
reality: conformance

# `crashpoint share` reads the address when it is compiled.
dist: export CRASHPOINT_URL := $(URL)
dist: tools-release
	$(TRUNK_RELEASE)
	$(WITH) node tools/publish.mjs dist $(URL)
	$(WITH) node tools/split.mjs dist
	$(WITH) node tools/screenshot.mjs dist dist/screenshot.png
	$(WITH) node tools/first-content.mjs dist
	$(WITH) node tools/finish.mjs dist
	$(WITH) cargo run -q --locked -- pages dist $(if $(URL),--url $(URL))
	$(WITH) node tools/previews.mjs dist

# The README's picture. `make dist` draws the published copy in the same way.
screenshot: tools-release page
	$(WITH) node tools/screenshot.mjs dist page/screenshot.png

# Measures the page beside a minimal Yew page; both are built like `make dist`. The browser driver is a debug build.
BENCH := target/bench
bench: tools-browser tools-release
	$(WITH) cargo bench -q --locked --bench engine
	$(WITH) cargo bench -q --locked --features oracle --bench search
	WASM_BINDGEN_TEST_TIMEOUT=1200 $(WITH) cargo test --locked --profile wasm-release --target wasm32-unknown-unknown --bench wasm -- --nocapture
	$(TRUNK_RELEASE) --dist $(BENCH)
	$(TRUNK_RELEASE) --dist $(BENCH)/minimal --example minimal benches/minimal/index.html
	$(WITH) node tools/weigh.mjs $(BENCH) $(BENCH)/minimal
	$(WITH) node tools/split.mjs $(BENCH)
	$(WITH) node tools/first-content.mjs $(BENCH)
	$(WITH) cargo run -q --locked -- pages $(BENCH)
	$(WITH) node benches/loading.mjs $(BENCH)
	$(WITH) node benches/typing.mjs $(BENCH)
	CRASHPOINT_DIST=$(BENCH) $(WITH) cargo test -q --locked $(FEATURES) --bench drag

tools-rust:
	@tools/setup rust

tools-page:
	@tools/setup page

tools-browser:
	@tools/setup browser

tools-diagrams:
	@tools/setup diagrams

# A failed installation is ignored: tests without their server are skipped.
tools-conformance: tools-rust
	-@tools/setup conformance

tools-binaryen:
	@tools/setup binaryen

tools-release:
	@tools/setup release
