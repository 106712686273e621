namespace Actors.Bench.Width;

/// <summary>Generates people, in an order that is unrelated to any of their values.</summary>
internal static class People
{
    /// <summary>As in a real list, many people share a given name, and some a surname.</summary>
    private const int GivenNames = 400;

    private const int Surnames = 20_000;

    /// <summary>Returns the same people for the same seed.</summary>
    public static Person[] Generate(int count, int seed)
    {
        var random = new Random(seed);
        var givenNames = Enumerable.Range(0, GivenNames).Select(_ => CreateName(random)).ToArray();
        var surnames = Enumerable.Range(0, Surnames).Select(_ => CreateName(random)).ToArray();
        var names = new HashSet<string>();
        var people = new List<Person>(count);
        while (people.Count < count)
        {
            var id = new byte[16];
            random.NextBytes(id);
            var person = new Person(
                new(id),
                givenNames[random.Next(GivenNames)],
                surnames[random.Next(Surnames)],
                new DateOnly(1940, 1, 1).AddDays(random.Next(23_000)),
                random.GetString("ABCDEFGHJKLMNPQRSTUVWXYZ23456789", 12)
            );
            if (names.Add(person.Name))
            {
                people.Add(person);
            }
        }

        return [.. people];
    }

    private static string CreateName(Random random)
    {
        var syllables = Enumerable
            .Range(0, random.Next(3, 5))
            .Select(_ => random.GetString("bcdfglmnprstv", 1) + random.GetString("aeiou", 1));
        return CultureInfo.InvariantCulture.TextInfo.ToTitleCase(string.Concat(syllables));
    }
}

/// <param name="Reference">A ticket's, member's or customer's number.</param>
internal sealed record Person(Guid Id, string GivenName, string Surname, DateOnly Birth, string Reference)
{
    public string Name => $"{GivenName} {Surname}";

    public string Email => $"{GivenName}.{Surname}@example.org".ToLowerInvariant();
}
