// relay/datagrams.h — UDP between members.
//
// A datagram's time to live names its sender, and a filter on the receiver's socket drops what crosses a cut. A socket
// with a TTL of its own is known by its port instead. Only sendto() with an address is seen, and so has a bandwidth and a delay.
#pragma once

#include <map>
#include <vector>

#include "relay/copies.h"
#include "relay/loop.h"

namespace csnake::relay {

class Datagrams {
 public:
  Datagrams(const Loop& loop, const std::vector<Member>& members, Copies& copies)
      : loop_(loop), members_(members), copies_(copies) {}

  void Mark(Copy& copy) const;                       // A new socket.
  void Release(const Call& call, Copy& copy) const;  // The socket of this call has got its port.
  int64_t SendTo(const Call& call, ino_t inode, const Address& to);
  int64_t Advance();  // Returns when to call it again.
  void Obey();        // After a change of the settings.

 private:
  struct Late {
    ino_t inode;
    Link link;
    Address to;
    int64_t passed_ns;
    std::vector<char> data;
  };

  void TakeAgain();
  void Guard(Copy& copy) const;
  void NoteOwnTtl(Copy& copy) const;
  Member* OwnerOf(const Address& to);

  const Loop& loop_;
  const std::vector<Member>& members_;
  Copies& copies_;
  std::multimap<int64_t, Late> late_;  // By when they are due.
  size_t bytes_ = 0;
};

}  // namespace csnake::relay
