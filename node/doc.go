// Package node is the server of one office. The code is in the packages below it, and README.md in this folder maps
// them. This comment follows a dossier through them.
//
// # The life of a dossier
//
// A citizen opens the portal of any node ([motcua/node/web]), fills in a form ([motcua/node/dossier/form]) and
// attaches papers ([motcua/node/store/blob]). The node signs the submission and sends it as a parcel to the office in
// charge. It does so even when it is that office, so all submissions arrive in one way. A person who comes with paper
// needs no account: the counter ([motcua/node/casework/counter]) signs the submission and accepts it in one step, for
// any office.
//
// A desk officer of the office in charge accepts the submission. That is the first event of the dossier's root chain
// ([motcua/node/dossier]). It gives the official code and the due date ([motcua/node/dossier/deadline]). Fees and
// payments are events of the root chain too.
//
// Specialists then do the steps. A step of another office becomes a child chain. One transaction ([motcua/node/store])
// records the request on the root chain and puts its parcel in the outbox. The other office works on the child chain
// and reports back. The root office returns the result.
//
// If something is missing, the root's desk asks the applicant. The reply travels like a submission, and the deadline
// is paused until it arrives. Only that desk talks to the applicant, so another office sends its part back instead.
//
// The root office informs the applicant by e-mail and SMS ([motcua/node/casework/notify]), and prints letters from the
// events ([motcua/node/result/printing]). Anybody who has the dossier's evidence ([motcua/node/dossier/evidence]) can
// check without a node which events happened, who signed them, and that nobody dated them back.
//
// An office that closes hands its open dossiers over to its successor ([motcua/node/records/handover]). Code, due date
// and history stay.
//
// # Acts
//
// One table ([motcua/node/dossier/action]) says who may do each act and when, and names its event, form, words and
// letter. Every use case ([motcua/node/office]) has four steps: load, decide, sign, append. Decide is pure and knows
// the rules. The signed bytes are kept for ever. The append is one transaction, which fails if the chain's head has
// changed.
//
// # The types of a file
//
// A file is uploaded as a [motcua/node/store/blob.Upload], and sealed and signed as a
// [motcua/node/dossier.Attachment]. It is shown without its key as a [motcua/node/dossier/overview.File], and read as
// a [motcua/node/store/peer.File]. The check of the evidence reports it as a [motcua/node/dossier/evidence.File]. All
// but the first are formats that others read.
package node
