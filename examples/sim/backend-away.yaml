description: The backend is away for twenty seconds, so queues fill and the memory limiter refuses data.
steps:
  - at: 15s
    do: unhealthy
    for: 20s
    expect: {agents: health=unhealthy, atLeast: 20, within: 15s}
  - at: 40s
    expect: {agents: health=healthy, atLeast: 23}
