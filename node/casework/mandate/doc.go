// Package mandate handles powers of attorney: people act for a relative, a client or the organisation that employs
// them.
//
// A [directory.Mandate] is kept by the directory, so it holds at every office. This package decides who may give, see,
// use and end one. The directory trusts the office in that, and records which office it was.
//
//   - The giver gives it at any portal, or with the identity card at any desk ([Desk]).
//   - The agent is named by number and name. An account that has proved both holds the mandate at once. Any other
//     account must enter the code of the mandate, because anybody can claim a number.
//   - Drafts and dossiers belong to the giver's account. [Access] opens one of them to the agent for one request,
//     within the mandate's matter and powers. So colleagues share a draft, and whoever leaves keeps nothing.
//   - What a desk records belongs to a placeholder for the giver's account. The giver sees it from any account that
//     proves the same number and name.
//
// # With the line cut
//
// No mandate can be given or ended. An office trusts what it last read for [TrustFor], and shows when it read that.
// During that time it may still honour a mandate that was ended elsewhere. The counter always takes an authorisation
// on paper.
package mandate
