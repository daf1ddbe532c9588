// Package complaint handles complaints (khiếu nại) and feedback (phản ánh, kiến nghị): it takes them, tracks their
// deadlines, and returns the answers.
//
// A [Case] is a list of entries that only grows. Any portal or desk writes the first, also with its line cut. From
// then on the one office that holds the case writes, and sends each version to that portal. What the sender adds later
// goes to that office as a message. [Compare] says which version counts after that office has lost data.
//
// The code names the first office and has 60 random bits. It is all that the sender needs, so whoever has it can read
// the case, except phone, e-mail and address. In the office, only signatories and admins read cases: they may be about
// colleagues.
//
// A case is no chain: its entries are not signed one by one, and it holds no files. The printed answer has a stamp.
package complaint
