mod backfills;
mod company;
mod customer;
mod data;
mod interface;
mod queues;
mod school;
mod trust;
