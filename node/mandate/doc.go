// Package mandate lets people act for others: for a relative, a client or the organisation that employs them.
//
// A [directory.Mandate] is kept by the directory, so it holds at every office. This package decides who may give, see,
// use and end one. The directory trusts the office in that, and records which office it was.
//
//   - The giver gives it at any portal, or with the identity card at any desk ([Desk]).
//   - The agent is named by number and name. An account that has proved both holds the mandate at once. Any other
//     account must enter the code of the mandate, because anybody can claim a number.
//   - Drafts and dossiers lie in the giver's account. [Access] opens one of them to the agent for one request, within
//     matter and power. So colleagues share a draft, and whoever leaves keeps nothing.
//   - What a desk records lies under a stand-in for the giver's account. The giver sees it from any account that
//     proves the same number and name.
//
// # With the line cut
//
// Nothing is given or ended. An office goes by what it last read, for [TrustFor], and says as of when. During that
// time it may still honour a mandate that was ended elsewhere. The counter always takes an authorisation on paper.
package mandate
