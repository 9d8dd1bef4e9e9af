//! The place of a crash on a slide: the last steps of the service, the bolt, and the step that never ran.

use super::{Drawing, MARGIN, WIDTH};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Trace, run};
use crate::export::picture::Frame;
use crate::export::share::{Answer, icons};
use crate::export::svg::{Anchor, Font};
use crate::judge::describe::StepWords;
use crate::model::program::{Fault, FaultKind, Side};

pub const HEIGHT: i32 = 52;
const STEPS_MAX: usize = 4;
const FONT: Font = Font::plain(18);
const PADDING: i32 = 12;
const BOLT: i32 = 18;

pub struct CrashLane {
    service: String,
    done: Vec<String>,
    prevented: Option<String>,
}

impl CrashLane {
    /// The first crash of the run; none if no crash strikes.
    pub fn of(answer: &Answer) -> Option<CrashLane> {
        let (trace, faults) = (&answer.trace, answer.faults());
        let mut events = trace.events.iter().enumerate();
        let (at, instance, fault) = events.find_map(|(at, event)| match event.kind {
            EventKind::Crash { fault: Some(fault), .. } => Some((at, event.instance?, usize::from(fault))),
            _ => None,
        })?;
        let service = trace.program.service_of(instance)?;
        let label = |step: &str| StepWords::of(step).label();
        let own = trace.events[..at]
            .iter()
            .filter(|event| event.instance == Some(instance));
        let steps = own.filter_map(|event| match event.kind {
            EventKind::Step { step, .. } => service.steps.get(usize::from(step)),
            _ => None,
        });
        let mut done: Vec<String> = steps.rev().take(STEPS_MAX).map(|step| label(step)).collect();
        done.reverse();
        let mut others = faults.clone();
        others.remove(fault);
        let events_max = u32::try_from(2 * trace.events.len()).unwrap_or(u32::MAX);
        let uncrashed = run(&trace.program, &others, events_max);
        Some(CrashLane {
            service: trace.program.instance_name(instance),
            done,
            prevented: next_step(&uncrashed, &faults[fault]).map(|step| label(&step)),
        })
    }

    pub fn draw(&self, drawing: &mut Drawing, top: i32) {
        let (colours, middle) = (drawing.colours, top + BOLT + 2);
        let name = Font::bold(20).fit(&self.service, 240);
        drawing.text((MARGIN, middle + 7), Anchor::Start, Font::bold(20), colours.text, &name);
        let mut x = MARGIN + Font::bold(20).width(&name) + 2 * PADDING;
        let widest = (WIDTH - MARGIN - x - 3 * BOLT) / (self.done.len() as i32 + 1) - 3 * PADDING;
        let step = |drawing: &mut Drawing, x: i32, text: &str, is_done: bool| {
            let text = FONT.fit(text, widest);
            let width = FONT.width(&text) + 2 * PADDING;
            let frame = Frame {
                x,
                y: middle - 17,
                width,
                height: 34,
            };
            let (line, ink) = match is_done {
                true => (colours.line_strong, colours.text),
                false => (colours.line, colours.muted),
            };
            drawing.area(frame, 6, colours.surface, Some(line));
            drawing.text((x + width / 2, middle + 6), Anchor::Middle, FONT, ink, &text);
            if !is_done {
                drawing.line((x + PADDING, middle), (x + width - PADDING, middle), ink, 2);
            }
            x + width + PADDING / 2
        };
        for text in &self.done {
            x = step(drawing, x, text, true);
        }
        drawing.circle((x + BOLT, middle), BOLT, colours.bolt_ground);
        drawing.icon(
            (x + BOLT, middle),
            26,
            icons::fault(FaultKind::Crash),
            colours.bolt,
            true,
        );
        if let Some(text) = &self.prevented {
            step(drawing, x + 2 * BOLT + PADDING / 2, text, false);
        }
    }
}

/// The step that follows the place of a crash in the run without it. A step that a crash interrupts may still take effect.
fn next_step(uncrashed: &Trace, crash: &Fault) -> Option<String> {
    let Fault::Crash(point, _) = crash else { return None };
    let mut points = uncrashed.crash_points.iter().filter(|_| point.side != Side::During);
    let found = points.find(|own| own.point == *point || own.also().as_ref() == Some(point))?;
    Some(found.next.as_ref()?.0.to_string())
}
