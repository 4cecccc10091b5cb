mod company;
mod data;
mod interface;
mod queues;
mod school;
