-- An import of a few members no longer reads the whole list.
CREATE INDEX print_member_marked ON print_member (id) WHERE
  ltrim(coalesce(union_number, '') || coalesce(student_number, ''), '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ-') <> '';
CREATE INDEX print_limit_blocked ON print_limit (member) WHERE sheets = 0;
