// Package mail sends e-mail and SMS: it writes the notices to applicants, and delivers them.
//
// # What it promises
//
//   - A notice says the code of the dossier, its outcome, what to do and until when. It names neither the person nor
//     the procedure, and its link signs nobody in. The only typed text in it is the office's reason for a later date,
//     and only in an e-mail.
//   - Its id is derived from its event. A notice that is sent again, because an answer was lost, has the same id. That
//     is the Message-ID of an e-mail, or the id of an SMS.
//   - An error says either that this one notice was refused ([Refusal]), or that the connection cannot be used any
//     more. The notice may have caused that too. No error quotes what the other side said of an address, because such
//     a reply often repeats the address.
//   - A gateway's answer is read: an error under status 200 is an error.
//
// # Limits
//
// It does not decide who is told what or when, and stores nothing: package notify does. An e-mail that a server has
// taken may still reach nobody. Later bounces go to the mailbox that the office writes from.
//
// # Packages
//
// Begin with notice.go.
//
//   - sms: the providers of SMS and Zalo messages.
package mail
