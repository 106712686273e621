namespace Actors.Storage;

/// <summary>A row of <c>audit_subject</c>.</summary>
internal sealed record AuditSubjectRow(long EventId, int Ordinal, string Kind, string SubjectId, string Name)
{
    public const string ColumnsWithTypes = "event_id bigint, ordinal integer, kind text, subject_id text, name text";

    /// <summary>Returns the rows of an event. IDs are truncated, because they can come from a request.</summary>
    public static IEnumerable<AuditSubjectRow> List(long eventId, AuditEvent auditEvent) =>
        auditEvent.Subjects.Select(
            (subject, ordinal) =>
                new AuditSubjectRow(eventId, ordinal, subject.Kind, ColumnText.Truncate(subject.Id), subject.Name)
        );

    public AuditSubject ToSubject() => new(Kind, SubjectId, Name);
}
