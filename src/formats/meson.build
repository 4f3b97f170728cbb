subdir('json')
if whole
    subdir('picture')
    subdir('sql')
    subdir('status')
endif
