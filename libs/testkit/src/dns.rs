//! A name server on loopback, with the TXT records that a test publishes.

use std::{
    net::SocketAddr,
    sync::{Arc, Mutex},
};

use hickory_resolver::proto::{
    op::{Message, ResponseCode},
    rr::{RData, Record, rdata::TXT},
};
use tokio::{net::UdpSocket, task::JoinHandle};

/// The name and the value of each record.
type Records = Arc<Mutex<Vec<(String, String)>>>;

/// A name server, which ends when it is dropped.
pub struct NameServer {
    /// The value for the setting `dns_server`.
    pub address: SocketAddr,
    records: Records,
    task: JoinHandle<()>,
}

impl NameServer {
    /// Starts a server without records.
    pub async fn start() -> Self {
        let socket = UdpSocket::bind("127.0.0.1:0").await.expect("a port");
        let address = socket.local_addr().expect("an address");
        let records = Records::default();
        Self { address, records: records.clone(), task: tokio::spawn(serve(socket, records)) }
    }

    /// Adds a TXT record.
    pub fn publish(&self, name: &str, value: &str) {
        self.records.lock().expect("records").push((format!("{name}."), value.to_owned()));
    }

    /// Removes all records.
    pub fn clear(&self) {
        self.records.lock().expect("records").clear();
    }
}

impl Drop for NameServer {
    fn drop(&mut self) {
        self.task.abort();
    }
}

async fn serve(socket: UdpSocket, records: Records) {
    let mut packet = [0; 1500];
    while let Ok((length, client)) = socket.recv_from(&mut packet).await {
        let request = Message::from_vec(&packet[..length]).expect("a query");
        let mut response = Message::response(request.metadata.id, request.metadata.op_code);
        response.metadata.recursion_available = true;
        for query in request.queries {
            for (name, value) in records.lock().expect("records").iter() {
                if query.name().to_ascii().eq_ignore_ascii_case(name) {
                    let text = RData::TXT(TXT::try_from(value.clone()).expect("a text"));
                    response.add_answer(Record::from_rdata(query.name().clone(), 300, text));
                }
            }
            response.add_query(query);
        }
        if response.answers.is_empty() {
            response.metadata.response_code = ResponseCode::NXDomain;
        }
        socket.send_to(&response.to_vec().expect("a response"), client).await.expect("a client");
    }
}
