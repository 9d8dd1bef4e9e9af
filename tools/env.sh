# Versions and folders of the build tools. The other scripts in this folder source it from the project's root.
#
# The wasm-bindgen version is set in Cargo.toml (command and library must match exactly), those of Trunk and wasm-opt in
# Trunk.toml. Tools are stored outside the project, one folder per version, and shared by all clones.
# CRASHPOINT_TOOLS sets another folder.

first_match() { sed -n "s/$1/\\1/p" "$2" | head -n 1; }
TRUNK_VERSION=$(first_match '^trunk-version *= *">=\([0-9.]*\),.*' Trunk.toml)
TRUNK_BELOW=$(first_match '^trunk-version.*<\([0-9.]*\)".*' Trunk.toml)
RUST_VERSION=$(first_match '^rust-version *= *"\([0-9.]*\)".*' Cargo.toml)
BINARYEN_VERSION=$(first_match '^wasm_opt *= *"version_\([0-9]*\)".*' Trunk.toml)
BINDGEN_VERSION=$(first_match '^wasm-bindgen *= *"=\([0-9.]*\)".*' Cargo.toml)
if [ -z "$TRUNK_VERSION" ] || [ -z "$BINARYEN_VERSION" ] || [ -z "$BINDGEN_VERSION" ]; then
    echo "tools/env.sh: Trunk.toml needs the versions of trunk and wasm-opt, Cargo.toml of wasm-bindgen" >&2
    exit 1
fi

TOOLS=${CRASHPOINT_TOOLS:-${XDG_CACHE_HOME:-$HOME/.cache}/crashpoint}
case $TOOLS in /* | ?:*) ;; *) TOOLS=$PWD/$TOOLS ;; esac
TRUNK_ROOT=$TOOLS/trunk-$TRUNK_VERSION
BINDGEN_ROOT=$TOOLS/wasm-bindgen-$BINDGEN_VERSION
export CRASHPOINT_BINARYEN=$TOOLS/binaryen-$BINARYEN_VERSION
NODE_VERSION=26
JAVA_VERSION=25
AXE_VERSION=4.14.2
export CRASHPOINT_AXE=$TOOLS/axe-core-$AXE_VERSION
MERMAID_VERSION=13.0.0
export CRASHPOINT_MERMAID=$TOOLS/mermaid-$MERMAID_VERSION
SHELLCHECK_VERSION=0.11.0
SHELLCHECK_ROOT=$TOOLS/shellcheck-$SHELLCHECK_VERSION
# As root the tests run PostgreSQL as another user, who cannot read root's home folder.
SERVER_TOOLS=$TOOLS
if [ -z "${CRASHPOINT_TOOLS:-}" ] && [ "$(id -u)" = 0 ]; then SERVER_TOOLS=/opt/crashpoint; fi
POSTGRESQL_VERSION=18
RABBITMQ_VERSION=4.2
export CRASHPOINT_SERVERS=$SERVER_TOOLS/postgresql-$POSTGRESQL_VERSION-rabbitmq-$RABBITMQ_VERSION
# One folder for each content of the pom.
POM_CHECKSUM=$(cksum tests/external/conformance/java/pom.xml 2>/dev/null || true)
JARS_ROOT=$TOOLS/jars-${POM_CHECKSUM%% *}
POM_CHECKSUM=$({ cat tests/external/conformance/applications/*/pom.xml | cksum; } 2>/dev/null || true)
export CRASHPOINT_LIBRARIES=$TOOLS/libraries-${POM_CHECKSUM%% *}
export CRASHPOINT_CLASSPATH="$PWD/target/java:$JARS_ROOT/*"
PATH=$TRUNK_ROOT/bin:$BINDGEN_ROOT/bin:$CRASHPOINT_BINARYEN/node_modules/.bin:$SHELLCHECK_ROOT/bin:$TOOLS/nodejs/bin:$TOOLS/openjdk/bin:$TOOLS/firefox/bin:$PATH
export PATH

# On a Mac, a browser is not on the PATH.
# An empty CHROME turns this search off.
for application in {"${HOME:-}",}/Applications/{'Google Chrome.app/Contents/MacOS/Google Chrome',Chromium.app/Contents/MacOS/Chromium}; do
    if [ -z "${CHROME+set}" ] && [ -x "$application" ]; then export CHROME=$application; fi
done

# Trunk 0.21 reads NO_COLOR as the value of a yes/no option and stops at `NO_COLOR=1`.
unset NO_COLOR
