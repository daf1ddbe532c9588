package ledger

import (
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// News is what has come in for a chain. It stands out at the desk until whoever works on the chain has opened it.
// It is stored, and its words are those of the key "work.news_" and its value.
type News string

// The kinds of news.
const (
	NewsArrived   News = "arrived"    // another counter has received it for this office
	NewsBack      News = "back"       // another office has done its part
	NewsTakenBack News = "taken_back" // it has not reached the other office
	newsMemoBack  News = "memo_back"  // another office has sent a memorandum back
	NewsAnswer    News = "answer"     // of an office that was consulted, or from outside
	NewsProgress  News = "progress"   // another office has a partial result, or has stopped or restarted the clock
	NewsReply     News = "reply"      // the applicant has completed it
	NewsPaper     News = "paper"      // a paper was added
	NewsAmended   News = "amended"    // another office has corrected or recalled its result
	NewsWithdrawn News = "withdrawn"  // nobody needs to work on it any more
	NewsRectified News = "rectified"  // person, answers or papers were corrected
	NewsAssigned  News = "assigned"   // by a colleague
	NewsNote      News = "note"       // of a colleague
)

// newsOf has the events that are news: when the node writes them, or a colleague of the assigned officer.
var newsOf = map[action.Kind]News{
	action.Received:       NewsArrived,
	action.Noted:          NewsBack,
	action.Supplemented:   NewsReply,
	action.Answered:       NewsAnswer,
	action.Lapsed:         NewsAnswer,
	action.Progressed:     NewsProgress,
	action.DutySettled:    NewsReply,
	action.Scanned:        NewsPaper,
	action.AmendmentNoted: NewsAmended,
	action.CalledOff:      NewsWithdrawn,
	action.Discontinued:   NewsWithdrawn,
	action.Rectified:      NewsRectified,
	action.CaseCorrected:  NewsRectified,
	action.Rescheduled:    NewsRectified,
	action.Revised:        NewsReply,
	action.Stopped:        NewsWithdrawn,
}

// Announce marks the row of a chain with news, if it has a row.
func Announce(t *store.Tx, chain digest.Digest, n News) error {
	return UnlessNotFound(t.Rows().Handle(chain, func(h *store.Handling) { h.News = string(n) }))
}

// followNews sets the news that an event brings. Whoever takes a chain further has seen the news before.
func followNews(t *store.Tx, e dossier.Event) error {
	if e.Kind.OfMessages() { // they have a list of their own
		return nil
	}
	news, by, group := newsOf[e.Kind], e.Actor.Account, action.Of(e.Kind).Group
	if news != "" && dossier.FactsOf(e).Verdict != 0 {
		news = NewsAnswer
	} else if notesReturnedMemo(e) {
		news = newsMemoBack
	} else if e.Kind == action.Lapsed && by == "" { // the node's only other reason is consent
		news = NewsTakenBack
	} else if news == NewsWithdrawn && dossier.FactsOf(e).Cause == dossier.EnteredElsewhere {
		news = ""
	}
	return UnlessNotFound(t.Rows().Handle(e.Chain, func(h *store.Handling) {
		anybodys := news == NewsReply || news == NewsAnswer || news == NewsPaper && afterIntake(t, e)
		forAnother := by != h.Officer && (h.Officer != "" || anybodys)
		switch {
		case news != "" && (by == "" || forAnother):
			h.News = string(news)
		case by != "" && group != action.Fee && group != action.Papers, e.Kind == action.HandedOver:
			h.News = ""
		}
	}))
}

func notesReturnedMemo(e dossier.Event) bool {
	if e.Kind != action.Noted {
		return false
	}
	noted, _ := dossier.BodyOf[dossier.Noted](e) // it was folded before
	return len(noted.Again) > 0
}

// intakeTime is for how long after the acceptance the papers that are scanned count as those that were handed in.
const intakeTime = time.Hour

func afterIntake(t *store.Tx, e dossier.Event) bool {
	r, err := t.Rows().Get(e.Chain)
	return err == nil && r.Bucket != "" && e.At-r.Accepted > intakeTime.Milliseconds()
}
