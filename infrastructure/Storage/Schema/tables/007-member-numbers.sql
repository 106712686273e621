-- Numbers are looked up without blanks, hyphens and leading zeros (MemberDirectory).
CREATE INDEX print_member_union_key ON print_member (ltrim(replace(replace(union_number, ' ', ''), '-', ''), '0'));
CREATE INDEX print_member_student_key ON print_member (ltrim(replace(replace(student_number, ' ', ''), '-', ''), '0'));
