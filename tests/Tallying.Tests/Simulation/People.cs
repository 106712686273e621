namespace Actors.Tallying.Tests.Simulation;

/// <summary>The names and addresses of the people.</summary>
internal static class People
{
    public static string GetName(this Person person) =>
        person switch
        {
            Person.Ada => "Ada Lovelace",
            Person.Bob => "Bob Kahn",
            Person.Cleo => "Cleo Brown",
            _ => "Dan Ingalls",
        };

    public static string GetChildName(this Person person) => $"Kim {person.GetName().Split(' ')[1]}";

    public static string GetEmail(this Person person) => $"{person}@example.org".ToLowerInvariant();

    /// <summary>Returns the person who has this address at any domain.</summary>
    public static Person? FindByEmail(string email) =>
        Enum.TryParse<Person>(email.Split('@')[0], ignoreCase: true, out var person) ? person : null;
}
