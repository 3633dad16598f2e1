// A server that never renews its lease once a pause has outlasted it. It answers the load of cluster.c.
use std::io::{Read, Write};
use std::net::TcpListener;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

static EXPIRED: AtomicBool = AtomicBool::new(false);

fn renew_lease(gap: Duration) {
    if gap > Duration::from_secs(4) || EXPIRED.load(Ordering::SeqCst) {
        EXPIRED.store(true, Ordering::SeqCst);
        eprintln!("error: the lease cannot be renewed");
    }
}

fn main() -> std::io::Result<()> {
    let port = std::env::args().nth(1).expect("name a port");
    let listener = TcpListener::bind(format!("127.0.0.1:{}", port))?;
    std::thread::spawn(|| loop {
        let begin = Instant::now();
        std::thread::sleep(Duration::from_secs(2));
        renew_lease(begin.elapsed());
    });
    for mut client in listener.incoming().flatten() {
        if client.read_exact(&mut [0]).is_ok() {
            let _ = client.write_all(if EXPIRED.load(Ordering::SeqCst) { b"n" } else { b"y" });
        }
    }
    Ok(())
}
