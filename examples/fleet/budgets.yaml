# Each team's budget of reserved storage in GiB, including replicas.
orders: 600GiB
payments: 200GiB
