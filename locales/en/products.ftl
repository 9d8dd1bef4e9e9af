# Broker products: limits, assumed defaults, and the source of their rules.

# Arguments: $broker, $clause, $most, $product
limit-applies = `{ $clause }` exceeds the limit of { $most } on { $broker } ({ $product }): the run uses { $most }
# Arguments: $broker, $clause, $most, $product
limit-refuses = `{ $clause }` exceeds the limit of { $most } on { $broker } ({ $product }): the broker refuses the message
# Arguments: $broker, $clause, $product, $reason
clause-replaced = `{ $clause }` follows the product's own rule on { $broker } ({ $product }): { $reason }
# Arguments: $broker, $product, $reason
key-missing = `publish` without `key` is refused by { $broker } ({ $product }): { $reason }
# Arguments: $broker, $evidence, $product, $settings
settings-assumed = Settings assumed for { $broker } ({ $product }; rules { $evidence }): { $settings }.
settings-assumed-names = Assumes { $settings }.
product-compared = compared with the real server
product-documented = from the documentation
outside-check-ignored = `check` and the limits of types have no effect on the outside party { $party }: it accepts every value. The fault `refuse` makes a call fail.
