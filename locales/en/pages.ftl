## Plain pages: one for each question and scenario

pages-title = Questions about crashes
pages-about = What is lost, sent twice or stuck when a service crashes between its database and its message broker? Each answer comes from a simulation of the design, with a crash at every step.
pages-all = All questions
pages-questions = Questions
pages-advice = What to do:
pages-story = The story: “{ $title }”
# A further preset that shows a claim of the answer.
# Arguments: $design, $result
pages-instead = Compare “{ $design }”: { $result }
pages-holds = This design holds at { $points ->
    [one] its only crash point
   *[other] all { $points } crash points
}.
# Arguments: $design, $result
pages-better = Better: “{ $design }”. { $result }
pages-nothing-better = None of the designs compared here does better.
pages-crash-points = Result by crash point
pages-crash = Crash
pages-result = Result
pages-consequence = Consequence
# Consecutive crash points with the same result.
# Arguments: $first, $last, $points
pages-same-result = { $first }, up to: { $last } ({ $points } crash points)
pages-more-points = { $points } further crash points
pages-design-that-holds = The design that holds
pages-better-design = A better design
pages-open-design = Open this design
pages-same-design = More about this design
pages-other-designs = Other designs for the same problem
pages-try = Move the crash yourself
pages-related = Related questions
pages-computed = Crashpoint simulated every result on this page when the page was built.
pages-moved = This page has a new address:
pages-link = Questions and answers on plain pages

## A lesson as an article

pages-lessons = Lessons
pages-lesson = Lesson: { $title }
pages-lesson-start = Play this lesson
pages-lesson-answer = Decide first, then open the answer
pages-lesson-step = Try this question yourself
pages-lesson-next = Next lesson
