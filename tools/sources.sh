# shellcheck shell=bash
# Sources of a tool at its pinned version, for tools/setup. Each `from_` function installs into the tool's own folder, or fails.
#
# They read these variables:
#   name, version  as conda-forge and messages have them
#   below          if set, a later version that is installed already will do, up to but not including this one
#   crate          its package on crates.io
#   commands       the programs that it must bring, separated by spaces
#   companions     further programs of its conda package, which have versions of their own
#   root           its folder; `$root/bin` is on the PATH
#   archive        address of the makers' archive for this machine, or nothing
#   checksum       suffix of the file with the archive's SHA-256
#   duration       time of a build on two cores
#   option         a further option of that build, if any
#   c_flags        further flags for the C compiler of that build, if any
#   optimised      if set, the only crates that this build optimises
# shellcheck disable=SC2154

# A mirror has the paths of GitHub: OWNER/REPOSITORY/releases/download/….
RELEASES=${CRASHPOINT_RELEASES:-https://github.com}
CONDA_FORGE=${CONDA_CHANNEL_ALIAS:-https://conda.anaconda.org}/conda-forge
# A host that is silent for this long counts as unreachable.
SILENCE_SECONDS=4

# download URL FILE
download() {
    if have curl; then
        curl -fsSL --connect-timeout "$SILENCE_SECONDS" --speed-time "$SILENCE_SECONDS" --speed-limit 1 -o "$2" "$1"
    else
        wget -nv --timeout="$SILENCE_SECONDS" --tries=1 -O "$2" "$1"
    fi
}

# The status that `timeout` has for this. macOS lacks that program.
OUT_OF_TIME=124

# within SECONDS COMMAND...: ends the command after this time.
within() {
    local limit=$1
    shift
    "$@" </dev/null &
    local job=$! end=$((SECONDS + limit))
    while kill -0 "$job" 2>/dev/null; do
        if [ "$SECONDS" -ge "$end" ]; then
            kill -KILL "$job"
            wait "$job" 2>/dev/null
            echo "$1: no result after $limit s"
            return "$OUT_OF_TIME"
        fi
        sleep 0.2
    done
    wait "$job"
}

# from_host URL COMMAND...: runs a package manager. These retry for minutes, so it gets little time if its usual host does not answer:
# enough for a cache or a mirror.
from_host() {
    local limit=180
    if have curl && ! curl -sI --max-time "$SILENCE_SECONDS" -o /dev/null "$1"; then limit=8; fi
    within "$limit" "${@:2}"
}

# with_retries COMMAND...: runs npm or Maven, which can wait an hour for a download that has stalled. Their caches keep what has
# arrived, and each try has twice the time, so a slow network gets there, too. Cargo, rustup and apt notice a stall by themselves.
with_retries() {
    local seconds=${CRASHPOINT_DOWNLOAD_SECONDS:-90} factor status
    [[ $seconds =~ ^[1-9][0-9]*$ ]] || fail "CRASHPOINT_DOWNLOAD_SECONDS is '$seconds'. Please give a number of seconds, such as 90."
    for factor in 1 2 4; do
        status=0
        within $((seconds * factor)) "$@" >&2 || status=$?
        [ "$status" = "$OUT_OF_TIME" ] || return "$status"
    done
    fail "$1 did not finish in three tries. Please check the network; if it is only slow, raise CRASHPOINT_DOWNLOAD_SECONDS (now $seconds)."
}

from_binstall() {
    from_host "$RELEASES" cargo binstall --no-confirm --strategies crate-meta-data --root "$root" "$crate@$version"
}

sha256() {
    if have sha256sum; then sha256sum <"$1"; else shasum -a 256 <"$1"; fi | cut -c 1-64
}

from_release() {
    local file=$root/archive.tar.gz command
    download "$archive$checksum" "$file.sha256" && download "$archive" "$file" || return
    if [ "$(sha256 "$file")" != "$(head -c 64 "$file.sha256")" ]; then
        echo "$archive does not have its published checksum"
        return 1
    fi
    mkdir -p "$root/bin" "$root/unpacked" && tar -xzf "$file" -C "$root/unpacked" || return
    for command in $commands; do
        find "$root/unpacked" -type f -name "$command" -exec mv {} "$root/bin" \;
    done
    rm -r "$root/unpacked" "$file" "$file.sha256"
}

conda_program() {
    local program
    for program in micromamba pixi conda; do
        have "$program" && echo "$program" && return
    done
    return 1
}

# Only the tool's own programs get on the PATH, not those of its dependencies.
from_conda() {
    local program command folder=$root/conda package=$name${version:+=$version}
    program=$(conda_program)
    if [ "$program" = pixi ]; then
        from_host "$CONDA_FORGE" env PIXI_HOME="$folder" pixi global install --channel conda-forge "$package" || return
    else
        from_host "$CONDA_FORGE" "$program" create --yes --prefix "$folder" --override-channels --channel conda-forge "$package" || return
    fi
    mkdir -p "$root/bin"
    for command in $commands ${companions:-}; do ln -s "$folder/bin/$command" "$root/bin/$command"; done
}

# Also writes to the terminal, which is descriptor 3. With little optimisation the build takes a third of the time.
from_source() {
    say "building $name $version from source: about $duration on two cores, once" 2>&3
    local level=1 library arguments=("$crate" --version "$version" --locked --root "$root")
    for library in ${optimised:-}; do
        level=0
        arguments+=(--config "profile.release.package.$library.opt-level=1")
    done
    # The build of the page has the progress bar.
    env -u CARGO_TARGET_DIR -u CARGO_BUILD_TARGET -u RUSTFLAGS CARGO_TERM_PROGRESS_WHEN=never CFLAGS="${CFLAGS:-} ${c_flags:-}" \
        CARGO_PROFILE_RELEASE_LTO=off CARGO_PROFILE_RELEASE_OPT_LEVEL=$level CARGO_PROFILE_RELEASE_CODEGEN_UNITS=16 \
        cargo install "${arguments[@]}" ${option:+"$option"} 2>&1 | tee "$root/build.log" >&3
    [ "${PIPESTATUS[0]}" = 0 ] && return
    # The first error is the cause of the others.
    grep -m 1 -E '(^| )error(\[.*\])?: ' "$root/build.log" || echo 'the build failed; its messages are above'
    return 1
}

# version_of COMMAND: fails if it does not run. A job of tools/setup can have the same name.
version_of() {
    local printed
    printed=$(command "$1" --version 2>/dev/null) || return
    sed -n 's/^[^0-9]*\([0-9][0-9.]*\).*/\1/p' <<<"$printed" | head -n 1
}

# is_older VERSION OTHER
is_older() {
    [ "$(printf '%s\n' "$1" "$2" | sort -t . -k 1,1n -k 2,2n -k 3,3n | head -n 1)" != "$2" ]
}

# is_accepted VERSION
is_accepted() {
    if [ -n "${below:-}" ]; then
        ! is_older "$1" "$version" && is_older "$1" "$below"
    else
        [ -z "$version" ] || [ "$1" = "$version" ]
    fi
}

# is_installed: true if all commands run, and have the version if one is pinned.
is_installed() {
    local command found
    hash -r
    for command in $commands; do
        found=$(version_of "$command") && is_accepted "$found" || return
    done
}

# try LABEL FUNCTION: installs the tool from one source, and reports the result and its time. A failure leaves no file behind,
# and sets `reason`.
try() {
    announced "$name${version:+ $version}, into $root" && return
    local start=$SECONDS
    rm -rf "$root"
    mkdir -p "$root" || fail "cannot create $root; set CRASHPOINT_TOOLS to a folder that you can write to."
    if "$2" 3>&2 >"$root/install.log" 2>&1; then
        is_installed && say "$name${version:+ $version}: installed from $1 in $((SECONDS - start)) s" && return
        echo "it does not run here, or has another version" >"$root/install.log"
    fi
    reason=$(grep '[[:alnum:]]' "$root/install.log" | tail -n 1)
    say "$name${version:+ $version}: not from $1 ($((SECONDS - start)) s): $reason"
    rm -rf "$root"
    return 1
}

try_conda() { conda_program >/dev/null && try conda-forge from_conda; }

# Installs a tool that is written in Rust, from the first source that has it.
install_crate() {
    is_installed && return
    have cargo-binstall && try 'cargo binstall' from_binstall && return
    [ -n "$archive" ] && { have curl || have wget; } && try "the makers' release" from_release && return
    try_conda && return
    try source from_source || fail "could not install $name $version ($reason). Please put this version on the PATH."
}
