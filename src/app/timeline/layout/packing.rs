//! Packs the tracks of a lane into rows.

use crate::app::timeline::view::Track;
use crate::base::sorting::SharedSort;
use crate::export::columns::HalfColumns;

/// Returns the positions at which a track begins and ends.
pub fn stretch(track: &Track) -> (HalfColumns, HalfColumns) {
    let from = track.bars.first().map_or(0, |bar| bar.from);
    (
        from,
        track.bars.last().and_then(|bar| bar.to).unwrap_or(HalfColumns::MAX),
    )
}

/// Gives each track, in their order, the first of `rows` rows that is free. The row that begins first is on top.
pub fn pack(tracks: &[Track], rows: usize) -> Vec<Option<usize>> {
    let mut taken: Vec<Vec<(HalfColumns, HalfColumns)>> = vec![Vec::new(); rows];
    let place = |track: &Track| {
        let (from, to) = stretch(track);
        let row = taken
            .iter()
            .position(|row| row.iter().all(|other| other.1 <= from || to <= other.0))?;
        taken[row].push((from, to));
        Some(row)
    };
    let found: Vec<Option<usize>> = tracks.iter().map(place).collect();
    let mut order: Vec<usize> = (0..rows).collect();
    order.sort_shared_by_key(|row| {
        taken[*row]
            .iter()
            .map(|(from, _)| *from)
            .min()
            .unwrap_or(HalfColumns::MAX)
    });
    let sorted = |row: Option<usize>| order.iter().position(|other| Some(*other) == row);
    found.into_iter().map(sorted).collect()
}

/// Rows that the tracks fill, up to `limit`.
pub fn needed(tracks: &[Track], limit: usize) -> usize {
    pack(tracks, limit)
        .into_iter()
        .flatten()
        .max()
        .map_or(0, |last| last + 1)
}
