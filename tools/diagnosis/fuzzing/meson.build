# Fuzz targets of the importer. property-tests/fuzzing builds them, and property-tests/README.md explains them.
import_fuzz_targets = {'import-reader': files('import_reader.cpp'), 'project-reader': files('project_reader.cpp')}
import_fuzz_seeds = meson.current_source_dir() / 'seeds'
