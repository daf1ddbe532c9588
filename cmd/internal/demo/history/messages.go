package history

import (
	"cmp"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/messaging"
)

// exchange is a message of an applicant whose dossier rests, and what the office does about it.
type exchange struct {
	question string
	answer   string
	settled  bool // it is marked as needing no answer
}

// The conversations of the staged scenes.
var (
	// It is answered by the office that decides.
	aboutTheOriginal = []exchange{{
		question: "Tôi đang giữ bản gốc giấy chứng nhận. Khi đến nhận kết quả tôi có cần mang theo không?",
		answer:   "Chào bà. Bà mang theo bản gốc và thẻ căn cước khi đến nhận kết quả, để cán bộ đối chiếu.",
	}}
	aboutTheReceipt = []exchange{{
		question: "Tôi vừa nộp hồ sơ qua mạng. Tôi có phải đến trụ sở để lấy giấy hẹn không?",
		answer:   "Không cần ạ. Khi hồ sơ được tiếp nhận, ông/bà tải giấy hẹn ngay ở trang của hồ sơ này.",
	}, {question: "Vâng, tôi cảm ơn.", settled: true}}
	aboutTheCollection = []exchange{{
		question: "Tuần sau tôi đi công tác. Em gái tôi đến nhận kết quả thay có được không, và cần mang giấy tờ gì?",
	}}
)

// converse plays the scene's messages, each a few minutes after the last.
func (s *story) converse() error {
	o, by := s.at, s.clerk.Account
	if s.rests == otherCheck {
		o, by = s.Land, s.specialist(s.Land).Account
	}
	for i, x := range s.talk {
		err := s.skip(2)
		if err == nil {
			err = s.at.Messages.Ask(s.ctx, s.account, s.code, messaging.Draft{Text: x.question, Token: s.token()})
		}
		if err == nil && (x.answer != "" || x.settled) {
			err = s.respond(o, by, x, 2*i+1)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// respond answers or marks a question, once it is on an officer's list.
func (s *story) respond(o *Office, by directory.Account, x exchange, seen int) error {
	var chain digest.Digest
	listedAt := func(o *Office, by directory.Account) bool {
		all, _ := o.Messages.Waits(by)
		for _, w := range all {
			if w.Row.Alias == s.code || cmp.Or(w.Row.Parent, w.Row.Chain) == s.root {
				chain = w.Row.Chain
				return true
			}
		}
		return false
	}
	if err := s.await("a message", func() bool { return listedAt(o, by) }); err != nil {
		return err
	}
	if err := s.skip(3); err != nil {
		return err
	}
	if x.settled {
		return o.Messages.Settle(s.ctx, by, chain, seen, s.token())
	}
	answer := messaging.Draft{Text: x.answer, Seen: seen, Token: s.token()}
	if err := o.Messages.Answer(s.ctx, by, chain, answer); err != nil {
		return err
	}
	return s.await("an answer", func() bool { return !listedAt(s.at, s.clerk.Account) })
}
