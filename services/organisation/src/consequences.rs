//! What follows from a change of rights.

pub(crate) mod settlement;
