package state

import "motcua/directory/command"

// Would returns the failure that a change would have if it were made now, Unix milliseconds; nil for none. Nothing is
// written.
func Would(r Reader, now int64, c command.Command) error {
	if err := command.Check(c); err != nil {
		return err
	}
	t, _, err := begin(unwritten{r}, 0, now)
	if err != nil {
		return err
	}
	v, err := t.decide(c)
	if err != nil {
		return err
	}
	return v.result(c.Kind()).Err()
}

// unwritten is tables on which nothing is written: every change reads what it judges by before it writes.
type unwritten struct{ Reader }

func (unwritten) Set(string, []byte) {}
func (unwritten) Delete(string)      {}
