//! A server that takes a minute for each greeting, and three clients.
use std::collections::HashSet;
use std::io::{Read, Write};
use std::net::{TcpListener, TcpStream};
use std::thread;
use std::time::{Duration, SystemTime};

fn main() {
    let server = &TcpListener::bind("127.0.0.1:7000").unwrap();
    thread::scope(|threads| {
        // The order of a set is random.
        for client in HashSet::from([1, 2, 3]) {
            threads.spawn(|| {
                let (mut client, _) = server.accept().unwrap();
                thread::sleep(Duration::from_secs(60));
                client.write_all(b"hello").unwrap();
            });
            threads.spawn(move || {
                let mut text = String::new();
                TcpStream::connect("127.0.0.1:7000").unwrap().read_to_string(&mut text).unwrap();
                println!("{text} {client} {:?}", SystemTime::now());
            });
        }
    });
}
