databaseChangeLog:
  - changeSet:
      id: notes
      author: test
      changes:
        - sql:
            sql: CREATE TABLE notes (note text)
