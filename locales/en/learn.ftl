## Page: the list of lessons

learn = Learn
learn-about = You bet on what a crash does, and the run shows whether you were right. Your progress stays in this browser.
learn-a-lesson = Lesson
learn-start = Start
learn-continue = Continue
learn-repeat = Take it again
learn-reset = Reset progress
learn-undo-reset = Undo the reset
# Arguments: $all, $done
learn-steps-done = { $done } of { $all } questions done
learn-done = done
learn-missed = comes back at the end
learn-for-class = For a class
learn-predict = Predict first
learn-predict-about = Hides the result of the open scenario, and of each example that you open next, until the reader has made a guess. A shared link hides it, too.
learn-open-own = Open your own lesson
learn-own-about = A lesson is one text file. You can also drop or paste it on the page; Share then gives the link of each question. `crashpoint lesson outbox --text` prints an example.
learn-errors = { $count ->
    [one] The lesson has an error. Correct the file and open it again.
   *[other] The lesson has { $count } errors. Correct the file and open it again.
}
learn-unknown-lesson = There is no lesson “{ $id }”. Learn lists all lessons.
learn-unknown-step = This lesson has no question “{ $id }”, so it opens at its first question.

## Page: a question

learn-lesson = Lesson: { $title }
# Arguments: $all, $step
learn-step-of = Question { $step } of { $all }
# Arguments: $all, $step
learn-exercise-of = Exercise { $step } of { $all }
learn-step-again = Missed bet: question { $step } once more
learn-back = Back
learn-next = Next
learn-large = Large type
learn-leave = Leave the lesson
learn-leave-exercise = Leave the exercise
learn-leave-prediction = Stop predicting
learn-to-step = On to question { $step }
learn-to-exercise = Next exercise
learn-to-missed = Try question { $step } again
learn-to-end = Finish
learn-your-bet = Your bet
learn-your-bet-right = Your bet: right
learn-true-answer = The answer
learn-given-answer = The answer is “{ $answer }”.
learn-hint = Hint
learn-show-answer = Show the answer
learn-show-solution = Show a solution
learn-predict-again = Cover the result again
learn-how-crash = Choose a dot on the timeline, or drag the crash there.
learn-how-line = Choose a line.
learn-how-repair = The design { $terms }.
learn-order = Order of the lines
learn-end = Finished: { $title }
# Arguments: $all, $done
learn-end-steps = You have done { $done } of { $all } questions.
learn-recap = { $lesson ->
    [outbox] Saving and sending are two writes, and a crash between them loses or invents an event. An outbox commits the event with the order, and a relay sends it. It can send twice, so the receiver needs an inbox.
    [inbox] A sender that hears nothing sends again, so copies are normal. An inbox stores the id of a message in the transaction of the work, under a unique index. It cannot protect a mail or a payment: those need an idempotency key.
    [point-to-point] A queue gives each message to one worker, and again if the acknowledgement does not come in time. So acknowledge last, and let an idempotency key stop the second payment. Order needs one key for the messages that belong together.
   *[other] Look for the gap between two writes that do not commit together. Close it with one transaction, or make the second write safe to repeat.
}
learn-next-lesson = Next: { $title }
learn-to-skipped = To the first skipped question
learn-explore = Explore this scenario
learn-all = All lessons
learn-keys = In a lesson
learn-keys-answer = Bet on an answer
learn-keys-forward = Show the answer of an open bet, else go to the next question
learn-keys-back = Go to the question before

## Page: a covered run

covered-scenario = A scenario to predict
covered-word = Hidden
result-covered = Promised: { $promise }
point-covered = hidden
what-happens-next = What happens next?
