// runner/intercept/relay/datagrams.h — UDP between nodes.
//
// A datagram's time to live names its sender, and a filter on the receiver's socket drops what crosses a cut. A socket
// with a TTL of its own is known by its port instead. The relay itself drops and delays what it sees being sent.
// It does not see send() and write() on a connected socket, so those have no bandwidth and no delay.
#pragma once

#include <map>
#include <vector>

#include "runner/intercept/relay/bypasses.h"
#include "runner/intercept/relay/copies.h"
#include "runner/intercept/relay/loop.h"

namespace csnake::relay {

class Datagrams {
 public:
  Datagrams(const Loop& loop, const std::vector<Node>& nodes, Copies& copies, Bypasses& bypasses)
      : loop_(loop), nodes_(nodes), copies_(copies), bypasses_(bypasses) {}

  void Mark(Copy& copy) const;                                      // A new socket.
  void Release(const Call& call, Copy& copy) const;                 // The socket of this call has got its port.
  void NotePeer(const Call& call, ino_t inode, const Address& to);  // The socket connects.
  int64_t Send(const Call& call, ino_t inode);
  int64_t Advance();  // Returns when to call it again.
  void Obey();        // After a change of the settings.

 private:
  struct Late {
    ino_t inode;
    Link link;
    Address to;
    int64_t passed_ns;
    std::vector<char> data, control;
  };

  void TakeAgain();
  void Guard(Copy& copy) const;
  void NoteOwnTtl(Copy& copy) const;
  Node* OwnerOf(const Address& to);
  Link LinkTo(const Call& call, ino_t inode, const Address& to);
  void Put(Late late);

  const Loop& loop_;
  const std::vector<Node>& nodes_;
  Copies& copies_;
  Bypasses& bypasses_;
  std::multimap<int64_t, Late> late_;  // By when they are due.
  size_t bytes_ = 0;
};

}  // namespace csnake::relay
