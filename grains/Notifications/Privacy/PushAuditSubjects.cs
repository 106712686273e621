namespace Actors.Notifications;

/// <summary>The records of the module that audit events concern.</summary>
public static class PushAuditSubjects
{
    public static AuditSubject User(string id) => new("users", id);

    public static AuditSubject Group(string id) => new("groups", id);
}
