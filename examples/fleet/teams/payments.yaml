# size is for each partition, and config takes Kafka's other settings.

payments.accounts:
  partitions: 3
  config:
    cleanup.policy: compact

payments.booked:
  partitions: 6
  size: 5GiB
  keep: 3d
  producers: [payments]
  consumers: [ledger, shop]
  config:
    segment.ms: 86400000 # 1 day, because Kafka deletes whole segments
