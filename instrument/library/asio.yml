# Boost.Asio and Asio alone. Functions without an error_code throw. Asynchronous operations report to their handler,
# whose error_code is the fault point (given_errors.h), so there is no entry for async_*.
- call: ["boost::asio::basic_socket::connect", "boost::asio::connect"]
  throws: boost::system::system_error(boost::system::error_code(111, boost::system::system_category()))
  error_code: ECONNREFUSED
  slow: true
- call: ["boost::asio::basic_socket_acceptor::accept", "boost::asio::basic_socket_acceptor::open", "boost::asio::basic_socket::open"]
  throws: boost::system::system_error(boost::system::error_code(24, boost::system::system_category()))
  error_code: EMFILE
- call: ["boost::asio::basic_socket::bind", "boost::asio::basic_socket_acceptor::bind", "boost::asio::basic_socket_acceptor::listen"]
  throws: boost::system::system_error(boost::system::error_code(98, boost::system::system_category()))
  error_code: EADDRINUSE
- call: ["boost::asio::basic_stream_socket::read_some", "boost::asio::basic_stream_socket::write_some", "boost::asio::basic_stream_socket::send", "boost::asio::basic_stream_socket::receive", "boost::asio::basic_datagram_socket::send_to", "boost::asio::basic_datagram_socket::receive_from", "boost::asio::read", "boost::asio::write", "boost::asio::read_until"]
  throws: boost::system::system_error(boost::system::error_code(104, boost::system::system_category()))
  error_code: ECONNRESET
  usual: [EAGAIN]
  slow: true
- call: ["boost::asio::ip::basic_resolver::resolve"]
  throws: boost::system::system_error(boost::system::error_code(11, boost::system::system_category()))
  error_code: EAGAIN
  slow: true
- call: ["boost::asio::basic_socket::set_option", "boost::asio::basic_socket_acceptor::set_option"]
  throws: boost::system::system_error(boost::system::error_code(105, boost::system::system_category()))
  error_code: ENOBUFS
- call: ["asio::basic_socket::connect", "asio::connect"]
  throws: std::system_error(std::error_code(111, std::system_category()))
  error_code: ECONNREFUSED
  slow: true
- call: ["asio::basic_socket_acceptor::accept", "asio::basic_socket_acceptor::open", "asio::basic_socket::open"]
  throws: std::system_error(std::error_code(24, std::system_category()))
  error_code: EMFILE
- call: ["asio::basic_socket::bind", "asio::basic_socket_acceptor::bind", "asio::basic_socket_acceptor::listen"]
  throws: std::system_error(std::error_code(98, std::system_category()))
  error_code: EADDRINUSE
- call: ["asio::basic_stream_socket::read_some", "asio::basic_stream_socket::write_some", "asio::basic_stream_socket::send", "asio::basic_stream_socket::receive", "asio::basic_datagram_socket::send_to", "asio::basic_datagram_socket::receive_from", "asio::read", "asio::write", "asio::read_until"]
  throws: std::system_error(std::error_code(104, std::system_category()))
  error_code: ECONNRESET
  usual: [EAGAIN]
  slow: true
- call: ["asio::ip::basic_resolver::resolve"]
  throws: std::system_error(std::error_code(11, std::system_category()))
  error_code: EAGAIN
  slow: true
