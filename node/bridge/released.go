package bridge

// Prepare enters the branch's questions and messages into its [Line].
//
// Deprecated: make the Line with [Topics] and [Readers].
func (br *Branch) Prepare() {
	addBranchTopics(br.Questions, br)
	addBranchReaders(br.Messages, br)
}

// Prepare enters the mirrors' messages into their [Line].
//
// Deprecated: make the Line with [Readers].
func (ms *Mirrors) Prepare() { ms.Messages[topicMirror] = fromBridge(ms, ms.take) }
