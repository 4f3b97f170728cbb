# What does not change between builds; generate.py writes a file beside the pages that inherits this one and adds the navigation.
site_name: ssbroute
site_description: The executable specification of SQL Server Service Broker routing
strict: true

theme:
  name: material
  # The fonts of the reader's system, so that a page asks for nothing from elsewhere.
  font: false
  language: en
  features:
    - navigation.tabs
    - navigation.top
    - toc.integrate
    - search.suggest
    - search.highlight
    - content.code.annotate
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      primary: white
      accent: teal
      toggle:
        icon: material/weather-night
        name: Switch to dark
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      primary: black
      accent: teal
      toggle:
        icon: material/weather-sunny
        name: Switch to light
  icon:
    logo: material/routes

extra:
  # No link to elsewhere in the footer.
  generator: false

extra_css:
  - assets/site.css

plugins:
  - search:
      separator: '[\s\-,:;!?=\[\]()"''/|]+'

markdown_extensions:
  - admonition
  - attr_list
  - md_in_html
  - tables
  - toc:
      permalink: "#"
      permalink_title: Link to this
  - pymdownx.details
  - pymdownx.superfences
  - pymdownx.highlight:
      anchor_linenums: true
      linenums_style: pymdownx-inline
