# Hook for pre-commit (https://pre-commit.com), which builds the program from this checkout. Its documentation is docs/check.md.
- id: crashpoint
  name: crashpoint check
  description: Reports designs that lose, duplicate or block something if a service crashes
  entry: crashpoint check --listed
  language: rust
  files: \.(crash|md|markdown|mdx|qmd|adoc|asciidoc|mmd|mermaid|puml|plantuml|pu)$
