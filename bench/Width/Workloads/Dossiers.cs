namespace Actors.Bench.Width.Workloads;

/// <summary>Generates the dossiers of ten departments, which were submitted during the past year.</summary>
internal static class Dossiers
{
    public const int Departments = 10;

    /// <summary>Every fourth dossier has waited for so long that it raises an alert. The first is accepted.</summary>
    public static List<SampleDossier> Generate(Person[] applicants, int firstNumber)
    {
        var random = new Random(firstNumber);
        var now = TimeProvider.System.GetUtcNow();
        return [.. applicants.Select((applicant, index) => Create(applicant, index))];

        SampleDossier Create(Person applicant, int index)
        {
            var submittedAt = now.AddDays(-random.Next(20, 360)).AddMinutes(-random.Next(600));
            var dossier = new SampleDossier()
                .WithNumber(firstNumber + index)
                .WithName(applicant.GivenName, applicant.Surname)
                .WithState("initiated", submittedAt)
                .WithState("received", submittedAt.AddDays(1));
            var department = $"{random.Next(Departments) + 70}";
            var metadata = dossier.Json["metadata"]!;
            metadata["created_at"] = submittedAt.ToUnixTimeMilliseconds();
            metadata["processed_at"] = null;
            metadata["group"]!["id"] = department;
            metadata["group"]!["label"] = $"Department {department}";
            dossier.Json["ds_data"]!["email"] = applicant.Email;
            dossier.Json["ds_data"]!["champs"]![2]!["value"] = $"{applicant.Birth:yyyy-MM-dd}";
            var decidedAt = submittedAt.AddDays(random.Next(2, 19));
            var starts = DateOnly.FromDateTime(decidedAt.UtcDateTime);
            return (index % 4) switch
            {
                3 => dossier.WithDates(null, null),
                1 => dossier.WithDates(null, null).WithState("refused", decidedAt),
                _ => dossier.WithDates(starts, starts.AddYears(1)).WithState("closed", decidedAt),
            };
        }
    }

    public static Task ImportAsync(Installation site, List<SampleDossier> dossiers) =>
        site.PostAsync(
            "/api/dossiers/import",
            new StringContent(string.Join('\n', dossiers), Encoding.UTF8, "application/x-ndjson")
        );
}
