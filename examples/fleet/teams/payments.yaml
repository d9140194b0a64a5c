# size is per partition. config accepts any other Kafka topic setting.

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
