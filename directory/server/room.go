package server

import (
	"context"
	"fmt"
	"time"

	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

// reserve is how many bytes of the disk must stay free: what the log and the tables still have to write of what was
// acknowledged. Both write through memory maps, where a full disk ends the process instead of giving an error; so a
// server stops before that, in order, and the others go on.
const reserve = 64 << 20

// roomEvery is how often the disk is looked at.
const roomEvery = 5 * time.Second

// room fails when too little of the disk is left.
func (s *Server) room() error {
	if err := disk.Room(s.cfg.Dir, reserve, s.cfg.Free); err != nil {
		return fmt.Errorf("directory server %s stops before its disk is full: %w; then start it again",
			s.member.self.Name, err)
	}
	return nil
}

// roomJob looks at the disk until too little of it is left. Then it sends the error, which stops the server.
func (s *Server) roomJob(full chan<- error) job.Job {
	return job.Every("disk/room", roomEvery, func(context.Context) error {
		if err := s.room(); err != nil {
			full <- err
			return job.ErrDone
		}
		return nil
	})
}
