// Package consultation handles consultations and other work with outside parties on a dossier. It consults offices,
// writes to bodies outside the federation, and records their answers. It pauses and resumes the deadline for a
// financial duty, and hands out partial results. Where the law says so, it automatically records silence as consent.
//
// Package dossier has the rules, and [motcua/directory/catalogue/course] has the workflow of each procedure. Every act
// works offline. Actor, token and errors are the same as for the acts of package office.
//
// # Waiting for answers
//
// Nobody can decide while an answer is awaited. So the desk and the API warn if the day for an answer is after the
// due date. Days in transit are added to the asked office's time. When that time is over, the node asks the silent
// office whether an answer is on its way, and only then records consent. A later answer is kept and shown.
//
// A successor lacks the receipts of the closed office's questions, so its officer must give a reason to go on without
// an answer. The letter to the tax office is a cover letter, not form 19 of the land decrees. The office that wrote
// it records the proof of payment.
package consultation
