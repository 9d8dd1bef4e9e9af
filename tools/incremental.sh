# shellcheck shell=sh
# Makes the native builds of this shell incremental, for make and cargo alike: `. tools/incremental.sh`.
# The next build starts from nothing and takes longer. Later ones compile only what has changed.
export CARGO_INCREMENTAL=1 CARGO_PROFILE_DEV_CODEGEN_UNITS=256
