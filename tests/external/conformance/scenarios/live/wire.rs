//! The parts of the protocols that a link needs: heartbeats and fetches run beside a step, and must not be lost in its place.

use std::io;
use tokio::io::AsyncReadExt;
use tokio::net::tcp::ReadHalf;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wire {
    Postgres,
    Kafka,
    Artemis,
    Amqp,
}

/// API keys: Produce, OffsetCommit, EndTxn, TxnOffsetCommit.
const KAFKA_STEPS: [u8; 4] = [0, 8, 26, 28];

/// Packet types: commit, rollback, XA commit, XA prepare, XA rollback, send. An acknowledgement takes effect with a commit.
const ARTEMIS_STEPS: [u8; 6] = [43, 44, 53, 54, 56, 71];

/// Packet types that come before them: acknowledge, query of a queue, query of an address, individual acknowledge.
const ARTEMIS_PREPARATIONS: [u8; 4] = [41, 45, 49, 81];

/// Packet types: exception, empty response, XA response.
const ARTEMIS_REPLIES: [u8; 3] = [20, 21, 55];

/// First bytes of a connection, before its first packet.
const ARTEMIS_GREETING: &[u8] = b"ARTEMIS";

/// First bytes of a connection, before its first frame.
const AMQP_GREETING: &[u8] = b"AMQP\0\0\x09\x01";

/// Class and method: basic.publish, basic.ack, basic.reject, basic.nack, tx.select, tx.commit, tx.rollback.
const AMQP_STEPS: [(u8, u8); 7] = [(60, 40), (60, 80), (60, 90), (60, 120), (90, 10), (90, 20), (90, 30)];

/// basic.deliver.
const AMQP_DELIVERY: (u8, u8) = (60, 60);

fn amqp_method(frame: &[u8]) -> Option<(u8, u8)> {
    (frame[0] == 1).then(|| (frame[8], frame[10]))
}

fn number_at(frame: &[u8], at: usize) -> Option<u32> {
    Some(u32::from_be_bytes(frame.get(at..at + 4)?.try_into().ok()?))
}

impl Wire {
    /// Reads a frame with its length; of PostgreSQL, whatever has arrived. Errors: the connection has ended.
    pub async fn read(self, from: &mut ReadHalf<'_>) -> io::Result<Vec<u8>> {
        if self == Wire::Postgres {
            let mut bytes = Vec::with_capacity(16_384);
            return match from.read_buf(&mut bytes).await? {
                0 => Err(io::ErrorKind::UnexpectedEof.into()),
                _ => Ok(bytes),
            };
        }
        if self == Wire::Amqp {
            // Each frame has a head of 7 bytes and a last byte.
            let mut frame = vec![0; 8];
            from.read_exact(&mut frame).await?;
            if frame != AMQP_GREETING {
                frame.resize(8 + number_at(&frame, 3).unwrap_or(0) as usize, 0);
                from.read_exact(&mut frame[8..]).await?;
            }
            return Ok(frame);
        }
        let length = from.read_u32().await?;
        let mut frame = length.to_be_bytes().to_vec();
        match ARTEMIS_GREETING.starts_with(&frame) {
            true => frame.resize(ARTEMIS_GREETING.len(), 0),
            false => frame.resize(4 + length as usize, 0),
        }
        from.read_exact(&mut frame[4..]).await?;
        Ok(frame)
    }

    /// If the frame is the request of a step: the number by which its reply is known.
    pub fn step_of(self, frame: &[u8]) -> Option<u32> {
        match self {
            Wire::Postgres => Some(0),
            Wire::Kafka => number_at(frame, 8).filter(|_| KAFKA_STEPS.contains(&frame[5])),
            Wire::Artemis => ARTEMIS_STEPS.contains(frame.get(4)?).then_some(0),
            Wire::Amqp => AMQP_STEPS.contains(&amqp_method(frame)?).then_some(0),
        }
    }

    /// True if a step waits for the reply to this frame.
    pub fn is_part_of_step(self, frame: &[u8]) -> bool {
        self.step_of(frame).is_some() || self == Wire::Artemis && ARTEMIS_PREPARATIONS.contains(&frame[4])
    }

    pub fn answers(self, frame: &[u8], request: u32) -> bool {
        match self {
            Wire::Postgres => true,
            Wire::Kafka => number_at(frame, 4) == Some(request),
            Wire::Artemis => frame.get(4).is_some_and(|kind| ARTEMIS_REPLIES.contains(kind)),
            Wire::Amqp => amqp_method(frame).is_some_and(|method| method != AMQP_DELIVERY),
        }
    }

    /// Kafka's clients go to the address that the server names, which must be the link's.
    pub fn redirect(self, frame: &mut [u8], server: u16, link: u16) {
        if self != Wire::Kafka {
            return;
        }
        let address = |port: u16| [b"127.0.0.1".as_slice(), &u32::from(port).to_be_bytes()].concat();
        let (named, own) = (address(server), address(link));
        while let Some(at) = frame.windows(named.len()).position(|part| part == named) {
            frame[at..at + own.len()].copy_from_slice(&own);
        }
    }
}
