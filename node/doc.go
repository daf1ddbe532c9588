// Package node tells the life of a dossier; the code is in the packages below it.
//
// A citizen opens the portal of any node ([motcua/node/web]), fills a form ([motcua/node/form]) and attaches papers
// ([motcua/node/blob]). Submitting makes a signed submission, sent as a parcel to the office in charge, even when that
// is this very office: there is one way to arrive.
//
// Forms share their lists of communes, ethnic groups and countries ([motcua/node/internal/codelist]).
// One widget asks a form on every page ([motcua/node/internal/formpage]).
//
// At the office in charge a desk officer accepts it. That is the first event of the dossier's root chain
// ([motcua/node/dossier]): it gives the official code and the due date ([motcua/node/calendar]). Specialists
// process steps. A step that belongs to another office becomes a child: the root chain records the request and, in
// the same transaction ([motcua/node/store]), the parcel that carries it is put in the outbox. The other office works
// on its own child chain and reports back; the root office returns the result.
//
// The province's editor builds those forms on a page ([motcua/node/internal/formedit]).
//
// A person who comes with paper needs no account: a counter ([motcua/node/counter]) signs the submission and accepts
// it in one step, for its own office or for any other.
//
// If something is missing, the root's desk asks the applicant. The reply travels like a submission, and the clock
// stands until it has come. Only that desk talks to the applicant, so an asked office that misses something sends its
// part back.
//
// A file has five types. It comes as a [motcua/node/blob.Upload], is sealed and signed as a
// [motcua/node/dossier.Attachment], is shown without its key as a [motcua/node/sheet.File], is read as a
// [motcua/node/peer.File], and is reported to whoever checks the evidence as a [motcua/node/evidence.File]. Each but
// the first is a format that others read.
//
// [motcua/node/blob.Judge] refuses a file that nobody can open. Work on the contents of files runs in one bounded pool
// ([motcua/node/internal/heavy]).
//
// The root office also sends the applicant news by e-mail and SMS ([motcua/node/notice]). A notice is stored with its
// event. It is sent when the line allows, if it is still true by then.
//
// What the desk prints for the applicant is made from the event that it documents ([motcua/node/letter]), in the
// words of the forms in force ([motcua/node/formset]), as PDF ([motcua/node/printout]). Its QR code
// ([motcua/node/stamp]) proves it at any node, and on a phone without a network ([motcua/node/pocket]).
//
// The catalogue says where each result comes from ([motcua/node/internal/resultkind]): the office's own document, a
// ministry's register, or it is not known.
//
// The form itself is printed too, blank or filled in, for its people to sign ([motcua/node/internal/formprint]).
//
// What the applicant owes and pays is on the root chain too, beside the steps: the root's desk takes the money.
//
// An office that closes hands over its dossiers in progress, chain by chain. Its last event names the successor that
// the directory gives. A parcel carries the dossier there, and the successor's first event continues the chain. Code,
// due date and history stay.
//
// Whoever was given the dossier's evidence ([motcua/node/evidence]) checks all of this without any node: the events,
// whose keys signed them, and that nobody dated them back.
//
// A node reads its data through every week, and brings back what the disk has damaged ([motcua/node/upkeep]). The
// backup is restored each month as a drill ([motcua/node/drill]). A node gets its own certificates
// ([motcua/node/https]), and takes the province's settings unless the office has its own ([motcua/node/setup]).
//
// A node takes the versions that its province signs, and can take them back ([motcua/node/update]).
//
// Nothing is dated by a clock that is in doubt ([motcua/node/internal/clock]). What applicants store before an officer
// accepts it is bounded ([motcua/node/internal/quota]).
//
// One table ([motcua/node/act]) says of each act who may do it and when, and names its event, form, words and letter.
//
// Every use case ([motcua/node/office]) has one shape: load, decide, sign, append. Decide is pure and knows the rules;
// the bytes that are signed are kept for ever; the append is one transaction that expects the head it decided on.
//
// # The rooms of an office
//
// A room imports only rooms that stand before it in this list.
//
//   - [motcua/node/premises]: what all share: name, keys, stores, clock, the copy of the directory, who is in reach.
//   - [motcua/node/content]: what parcels carry.
//   - [motcua/node/ledger]: chains in the store, their rows and tracks, and who has looked at them.
//   - [motcua/node/internal/revocation]: keeps revocations in force when the data are put back to an older copy.
//   - [motcua/node/people]: accounts, sessions and rights.
//   - [motcua/node/team]: who has which dossier, deputies, and notes that stay in the office.
//   - [motcua/node/colleague]: the accounts that the office's admin makes, and their letters.
//   - [motcua/node/sso]: the national identity and the office's other tools ([motcua/node/openid]). The province's one
//     address is [motcua/node/front].
//   - [motcua/node/signing]: the certified keys of office and officials, and the record of their uses.
//   - [motcua/node/apikey]: the keys of programs, which come by [motcua/node/api].
//   - [motcua/node/till]: the bank account, takings, the day's closing, and electronic receipts
//     ([motcua/node/ereceipt]) with their way to the tax office ([motcua/node/taxoffice]).
//   - [motcua/node/lobby]: the waiting hall.
//   - [motcua/node/notify]: what applicants are told, and when.
//   - [motcua/node/peer]: questions to other offices.
//   - [motcua/node/internal/rectify]: corrects persons, answers and papers received, also from an asked office.
//   - [motcua/node/view]: dossiers and lists as desk and portal show them ([motcua/node/sheet]).
//   - [motcua/node/persons]: who is known at the counter ([motcua/node/idcard]), and whose account is confirmed.
//   - [motcua/node/papers]: scanning ([motcua/node/scan]), what the office holds of a person, and the viewer.
//   - [motcua/node/mandate]: who acts for whom, at every office.
//   - [motcua/node/reuse]: what any office holds of a person, offered for the next filing ([motcua/node/paperkind]).
//   - [motcua/node/result]: signed results, which of them were recalled, and the signatures of papers.
//   - [motcua/node/proof]: evidence for outsiders, and the witness of the log.
//   - [motcua/node/press]: gives out printed sheets, keeps them, and checks those that people bring.
//   - [motcua/node/outage]: systems that were down, and the order that their time does not count.
//   - [motcua/node/watch]: raises what stands still ([motcua/node/stall]).
//   - [motcua/node/finder]: searches the catalogue and its guides ([motcua/node/guide]); counts what was not found.
//   - [motcua/node/feed]: signed events for programs ([motcua/node/cloudevent]), as a stream or by webhook.
//   - [motcua/node/dataset]: the chains as tables, for general and sector databases.
//   - [motcua/node/regain]: brings back what an old disk or damage has lost.
//   - [motcua/node/handover]: moves the dossiers of a closed office to its successors, by an order or by a plan.
//   - [motcua/node/complaint]: feedback and complaints, with their clocks and answers.
//   - [motcua/node/figures]: the numbers for the head of the office and for those above.
//   - [motcua/node/ending]: stops a dossier wherever it is, and reopens it.
//   - [motcua/node/delivery]: returns results at any desk, by post or electronically.
//   - [motcua/node/liaison]: consults offices, writes to outside bodies, hands out partial results.
//   - [motcua/node/filing]: filing without an account; drafts that move, travel as files, and take papers in pieces.
//   - [motcua/node/internal/outgoing]: the register of outgoing documents, on the numbered books of
//     [motcua/node/internal/serial].
//   - [motcua/node/proposal]: drafts of results ([motcua/node/docx]), proposals, and the signatory's queue. The
//     wording of the office's own results is in [motcua/node/internal/resultdoc].
//   - [motcua/node/internal/registry]: results from ministries' registers, and what is not entered there yet.
//   - [motcua/node/counter]: receives people who come with paper.
//   - [motcua/node/movein]: offices, accounts and dossiers in progress of the system before.
//   - [motcua/node/credit]: money from the bank and the payment platform finds its fee.
//   - [motcua/node/bridge]: keeps province and nation ([motcua/node/national]) in agreement; ministries' dossiers.
//   - [motcua/node/centre]: drafts of catalogue, offices and calendar, for the people of the province.
//   - [motcua/node/office]: acts and post; it wires all rooms.
package node
