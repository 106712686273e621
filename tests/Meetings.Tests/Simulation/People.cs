namespace Actors.Meetings.Tests.Simulation;

/// <summary>The names and roles of the world's people.</summary>
internal static class People
{
    public static bool IsGuest(this Person person) => person is Person.Ada or Person.Bob or Person.Cleo;

    public static bool IsStaff(this Person person) => person is Person.Hugo or Person.Iris;

    public static string GetName(this Person person) => $"{person} Martin";

    public static string GetId(this Person person) => $"{person}".ToLowerInvariant();

    public static string? GetEmail(this Person person) =>
        person is Person.Cleo ? null : $"{person.GetId()}@example.org";

    /// <summary>Returns the person's ID in the portal, to which reminders are pushed.</summary>
    public static string? GetUser(this Person person) => person is Person.Ada or Person.Bob ? person.GetId() : null;
}
