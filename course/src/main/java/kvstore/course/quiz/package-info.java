/**
 * A quiz without a stored answer key. Each question builds and shows a state of the real engine, the student predicts
 * the outcome, and the engine then runs. {@link kvstore.course.quiz.Quiz} holds a week's questions, and {@link
 * kvstore.course.quiz.QuizSession} asks them.
 *
 * <p>A question has several {@linkplain kvstore.course.quiz.CandidateAnswer theories}: candidate answers with
 * explanations. None is marked as correct; the engine's result decides.
 *
 * <p>Scenarios use a simulated disk, which allows power failures, and are generated from a seed, so they can be
 * repeated.
 *
 * <p><b>Threads.</b> Not thread-safe.
 *
 * <p><b>Internal:</b> this package may change in any release.
 */
@NullMarked
package kvstore.course.quiz;

import org.jspecify.annotations.NullMarked;
