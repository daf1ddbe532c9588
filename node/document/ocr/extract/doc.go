// Package extract does information extraction on the recognised words of printed State papers. It is pure.
//
//   - [Doubts] names the places of a page that hold a number, a date or a name. The caller reads those again.
//   - [Read] returns what a page says: kind, number, date, issuer, names and identity numbers, each with its box.
//   - [Split] groups the pages of a stack into papers.
//   - [Compare] points out where the people of a paper differ from those of a dossier.
//
// The layout of an official document is that of Decree 30/2020/NĐ-CP, annex I: issuer and number on the left, motto
// and date on the right, the kind below. Certificates and cards are read by the labels before their values.
//
// # What it promises
//
// A wrong proposal is worse than none. A number, date or name is proposed only where several readings agree, and the
// recogniser was confident. Handwriting seldom passes both tests. A date that is not in the calendar, and a number
// without its digits, are never proposed.
//
// # Limits
//
// It cannot see handwriting: very neat digits pass as print. The marks of a name in capitals may be wrong. It knows
// no tables, and no paper in another language.
//
// No real identity card or land certificate has been tried.
package extract
