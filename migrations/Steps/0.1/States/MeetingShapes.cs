using static Actors.Migrations.FirstFormat.Shape;

namespace Actors.Migrations.FirstFormat;

/// <summary>The state of a meeting, with its personal links.</summary>
internal static class MeetingShapes
{
    private static readonly Shape s_parameters = ListOf(Record(("Name", Text), ("Value", Text)));

    private static readonly Shape s_content = Record(
        ("Slug", Text),
        ("IdempotentId", Text),
        ("Name", Text),
        ("CreateParameters", s_parameters),
        ("UserParameters", s_parameters),
        ("AgentParameters", s_parameters),
        ("UserFullName", Text.OrNull),
        ("AgentFullName", Text.OrNull),
        ("Metadata", Text),
        ("NotBefore", Time.OrNull),
        ("NotAfter", Time.OrNull)
    );

    private static readonly Shape s_meeting = Record(
        ("Content", s_content),
        ("Address", Text),
        ("Created", Time),
        ("Updated", Time),
        ("Server", Text),
        ("CreateAnswer", s_parameters),
        ("LastTimeRunning", Time.OrNull)
    );

    private static readonly Shape s_linkContent = Record(
        ("Id", Text),
        ("Role", OneOf("User", "Agent")),
        ("Name", Text),
        ("Email", Text.OrNull),
        ("User", Text.OrNull),
        ("IsSingle", Flag),
        ("NotBefore", Time.OrNull),
        ("NotAfter", Time.OrNull),
        ("Locale", Text)
    );

    private static readonly Shape s_link = Record(
        ("Number", Number),
        ("Content", s_linkContent),
        ("Created", Time),
        ("FirstUsed", Time.OrNull),
        ("UsedBy", Text.OrNull),
        ("Revoked", Time.OrNull),
        ("Invited", Time.OrNull),
        ("Sequence", Number),
        ("Address", Text.OrNull),
        ("Mailed", Number),
        ("Joined", Number),
        ("IsReminded", Flag)
    );

    public static Shape Meeting { get; } =
        Record(("Meeting", s_meeting.OrNull), ("Links", ListOf(s_link)), ("LastLink", Number));
}
