//! The checks that a review needs beside that of its design: of the design before the change, and of the design on each product.

use super::design::{CheckedDesign, CheckedPoints, assessed};
use crate::change::edits::instructions::on_each_product;
use crate::export::share::AnswerTask;
use crate::export::share::answer::whole_check;
use crate::judge::load;
use crate::model::program::Scenario;
use crate::model::program::product::Product;
use crate::search::{CheckLimits, CheckOptions, CheckStage, DesignCheck, KeptChecks, StagedCheck};
use std::cell::RefCell;
use std::fmt;
use std::rc::Rc;

/// Work after which a check on a product is asked for its result. Its first failure ends it.
const PRODUCT_SLICE: u64 = 100_000;

pub struct ReviewChecks {
    earlier: Option<EarlierDesign>,
    /// `None` until the design itself is checked.
    products: RefCell<Option<ProductChecks>>,
    events_max: u32,
}

struct EarlierDesign {
    text: String,
    scenario: Rc<Scenario>,
    check: StagedCheck,
}

#[derive(Default)]
struct ProductChecks {
    /// The last is tried first.
    planned: Vec<(&'static Product, String)>,
    running: Option<(&'static Product, DesignCheck)>,
    results: ProductResults,
}

/// Of a design that holds on the generic broker.
#[derive(Clone, Default)]
pub(super) struct ProductResults {
    pub failing: Vec<&'static Product>,
    /// A limit has ended their check, or it has no result.
    pub undecided: Vec<&'static Product>,
}

impl ReviewChecks {
    /// An earlier text with errors counts as none.
    pub fn new(earlier: Option<&str>, events_max: u32) -> ReviewChecks {
        ReviewChecks::sharing(earlier, None, events_max)
    }

    /// The same with the checks that the page has kept.
    pub(crate) fn sharing(earlier: Option<&str>, kept: Option<&KeptChecks>, events_max: u32) -> ReviewChecks {
        ReviewChecks {
            earlier: earlier.and_then(|text| EarlierDesign::new(text, kept, events_max)),
            products: RefCell::new(None),
            events_max,
        }
    }

    pub(crate) fn compares(&self) -> bool {
        self.earlier.is_some()
    }

    /// Continues for about this much work. The task must have ended. Returns true at the end.
    pub fn advance(&self, task: &AnswerTask, work: u64) -> bool {
        if self
            .earlier
            .as_ref()
            .is_some_and(|earlier| !earlier.check.advance(CheckStage::Whole, work))
        {
            return false;
        }
        let mut products = self.products.borrow_mut();
        products.get_or_insert_with(|| ProductChecks::of(task)).advance(work)
    }

    pub(super) fn earlier(&self) -> Option<CheckedDesign<'_>> {
        let EarlierDesign { text, scenario, check } = self.earlier.as_ref()?;
        let check = check.whole();
        Some(CheckedDesign {
            text,
            scenario,
            points: check.sweep().map(CheckedPoints::of),
            result: Some(check.result()),
            own_run: assessed(scenario, &scenario.bare_faults(), self.events_max),
            events_max: self.events_max,
        })
    }

    pub(super) fn products(&self) -> ProductResults {
        let products = self.products.borrow();
        products
            .as_ref()
            .map(|checks| checks.results.clone())
            .unwrap_or_default()
    }
}

impl fmt::Debug for ReviewChecks {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ReviewChecks")
    }
}

impl EarlierDesign {
    fn new(text: &str, kept: Option<&KeptChecks>, events_max: u32) -> Option<EarlierDesign> {
        let scenario = Rc::new(load::read(text).ok()?);
        let kept = kept.map(|kept| kept.with_foreign_faults(text, &scenario, &scenario.bare_faults()));
        let check = kept.filter(|check| !check.is_too_large());
        Some(EarlierDesign {
            check: check.unwrap_or_else(|| StagedCheck::new(whole_check(text, &scenario, events_max))),
            text: text.to_owned(),
            scenario,
        })
    }
}

impl ProductChecks {
    fn of(task: &AnswerTask) -> ProductChecks {
        let mut checks = ProductChecks::default();
        if CheckedDesign::of_task(task).verdict().is_healthy() {
            checks.planned = on_each_product(&task.answer.text, &task.answer.scenario);
            checks.planned.reverse();
        }
        checks
    }

    fn advance(&mut self, work: u64) -> bool {
        let Some((product, mut check)) = self.running.take() else {
            let Some((product, text)) = self.planned.pop() else {
                return true;
            };
            match load::read(&text) {
                Ok(scenario) => {
                    let options = CheckOptions::crashes(&scenario.bare_faults());
                    self.running = Some((
                        product,
                        DesignCheck::of(&text, &Rc::new(scenario), options, CheckLimits::QUICK),
                    ));
                }
                Err(_) => self.results.failing.push(product),
            }
            return false;
        };
        let is_over = check.advance(work.min(PRODUCT_SLICE));
        let result = check.result();
        if result.verdict.kind().is_some() {
            self.results.failing.push(product);
        } else if !is_over {
            self.running = Some((product, check));
        } else if result.scope.is_none() {
            self.results.undecided.push(product);
        }
        false
    }
}
