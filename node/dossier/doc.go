// Package dossier is the workflow engine: the rules of what may be done to a dossier, by whom, and how each act
// changes it. It is pure: time, actor and ids are arguments.
//
// # Chains
//
// A dossier is a tree of chains of signed events, each chain written by one office. The root chain begins when the
// office in charge accepts (or refuses) a submission. Work asked of another office is a child chain, which that office
// begins and writes. The root chain notes it when it has come back.
//
//	root   Accepted  StepDone …  Requested ───────────────── Noted  …  Decided  Returned
//	child                            └ Received … Decided  Reported ┘
//
// Children run one after the other or in parallel, and have children of their own ([Child]). An office is asked for
// steps or for its opinion ([Consult]). A body outside the federation gets a letter ([Refer]). News that cannot wait
// for the report goes to the root at once ([Progress]).
//
// A chain changes its office only when that office closes and another takes over its work. The former office's last
// event is HandedOver, and the next one's first is Taken. In between nobody may write. A submission that nobody has
// accepted yet moves in the same way:
//
//	former  Submitted HandedOver
//	next                         Taken Accepted StepDone …
//
// If something is missing, the applicant is asked for it, before or after the acceptance. Until the reply has come,
// the clock stands and nothing else is done. Only the root's desk talks to the applicant. So an asked office that
// misses something sends its part back, and that desk asks.
//
//	root   Accepted StepDone Requested ─────────── Noted Asked Supplemented Requested …
//	child                        └ Received SentBack ┘                          └ …
//
// The root's desk records payments beside the steps. Such an event may follow the end of the chain: somebody pays
// late, or a receipt was written down wrongly.
//
// # Three functions
//
// [Verify] checks that the events are linked, and signed by those whom they name. [Apply] folds one event into a
// [State], and refuses an event that no office may write. The functions of decide.go (Accept, Record, …) turn an act
// into the event to sign, or into a [Rule] that forbids it. Apply takes every event that they return. The table of
// package [action] says who may do an act, and from which states. That package also says how to add one.
//
// # Limits
//
// It stores nothing, sends nothing and has no clock. It does not know which office is the district of a commune: a
// [Plan] says where each step of the route is done. A fork is not resolved here: the caller keeps both ends as
// evidence.
//
// # Packages
//
// Begin with decide.go, and with the table in package action. All packages of this area are rules without a disk or
// network.
//
//   - action: the table of actions, and who may do each.
//   - status, headline, overview, label: where a dossier stands; what its applicant is told; its read model; their
//     words.
//   - deadline: due dates in working time.
//   - terms, localterms: what a procedure demands and promises, also where an office has entered it.
//   - form, wizard: application forms, and the questions that lead to a procedure.
//   - documentkind, resultkind: kinds of supporting documents, and of results.
//   - incharge: which office answers for a dossier.
//   - letter: official letters, derived from events.
//   - warning: what speaks against a dossier.
//   - evidence: the file by which outsiders check a dossier.
//   - indicator: what counts as received, settled or late; the signed statistics of a month.
//   - certentry, land: entries of the books of certification, and plots of land.
//   - eligibility: who is due for a proactive service.
package dossier
