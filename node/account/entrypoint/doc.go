// Package entrypoint is the province's entry point: one address for all offices. It leads a browser to an office whose
// node answers, and carries a citizen's session from one office's address to the next.
//
// A [Door] serves that address. It has no key and no data, and sees no page of anybody: any number of doors can stand
// behind one name. While none answers, every office works at its own address. [Office] is a node's side.
//
// # A trip
//
// An office sends the browser to the door and back before it asks for a password, after a sign-in, and after a
// sign-out. The door keeps the session in a cookie of its own address.
//
//  1. The office gives the browser the trip's name in a cookie, and sends it to /front/ask.
//  2. If the door has a session, it lends it to the office, and gets a code for it. If one office has ended the
//     session, the door ends it at all offices that have it.
//  3. The browser comes back with code and challenge. With the trip's cookie and the code, it gets the session.
//  4. If the office has a session that the door lacks, it sends the browser to /front/keep with a code. The door
//     collects the session with the secret behind the challenge, which is in that browser's cookie.
//
// So no URL holds a session. A copied link can neither steal a session nor plant one in another person's browser. The
// door does see sessions: protect it like a node.
package entrypoint
