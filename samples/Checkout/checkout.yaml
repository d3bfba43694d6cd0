# A shop with two bugs. Nothing here says what to send, or what is correct.
nodes:
  # These two stand for a database and a payment provider. They keep their data in memory, so they never go down.
  - { name: store, command: dotnet bin/Checkout.dll store, dependency: true, exclude: [kill, stop] }
  - { name: payments, command: dotnet bin/Checkout.dll payments, dependency: true, exclude: [kill, stop] }
  - { name: shop, command: "dotnet bin/Checkout.dll shop {twin}", after: [store, payments], restart: always }
options:
  twin: { default: faulty, values: [faulty, fixed], summary: Whether the shop has its two bugs }
