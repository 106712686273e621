namespace Actors.Bench.Tallying;

/// <summary>A generated ticket. Some surnames are common, and the others are made of random syllables.</summary>
internal sealed record StadiumTicket(Guid Id, string Name, string Email, string Reference)
{
    private const int FirstReference = 4_100_000;

    private static readonly string[] s_firstNames = (
        "Marie Jean Léa Lucas Chloé Hugo Emma Louis Inès Gabriel Zoé Noah Anna Jürgen Sofia Mateo Olivia James Amelia "
        + "Mohamed Fatima Yusuf Aïcha Wei Mei Hiroshi Priya Arjun Łukasz Agnieszka Søren Björn Siobhán Giulia Marco "
        + "Анна Дмитрий Jean-Pierre Anne-Marie Mathilde Maxime Camille Nicolas Élodie François Margaux Thomas Sarah"
    ).Split(' ');

    private static readonly string[] s_commonSurnames = (
        "Martin,Bernard,Dubois,Lefèvre,Müller,Schmidt,García,Smith,Nguyen,Rossi,Kowalski,O'Brien,Da Silva,De la Cruz,"
        + "van der Berg,Ben Ali,Wang,Patel,Иванов,Martin-Durand"
    ).Split(',');

    private static readonly string[] s_syllables = (
        "ma ber du le ro cha vi mon ta gar fon pe ri sa lo ka nu del bou mar tin gne vé sch ler son ez ski ard ini "
        + "hof qui ja we zo al or en ul is"
    ).Split(' ');

    private static readonly string[] s_domains = ["example.org", "example.com", "mail.example.net"];

    public static StadiumTicket Create(int number, Random random)
    {
        var firstName = random.GetItems(s_firstNames, 1)[0];
        var surname = random.Next(4) == 0 ? random.GetItems(s_commonSurnames, 1)[0] : CreateSurname(random);
        var letters = string.Concat($"{firstName}{surname}".Where(char.IsAsciiLetter)).ToLowerInvariant();
        var email = $"{letters}{number}@{random.GetItems(s_domains, 1)[0]}";
        return new(Guid.NewGuid(), $"{firstName} {surname}", email, $"{FirstReference + number}");
    }

    private static string CreateSurname(Random random)
    {
        var letters = string.Concat(random.GetItems(s_syllables, random.Next(2, 5)));
        return CultureInfo.InvariantCulture.TextInfo.ToTitleCase(letters);
    }
}
