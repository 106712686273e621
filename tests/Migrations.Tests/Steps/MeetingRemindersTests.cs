namespace Actors.Migrations.Tests.Steps;

public sealed class MeetingRemindersTests : IDisposable
{
    private readonly OldDatabase _database = new("3.0/210-meetings-reminders");

    private StoredData Data => _database.Data;

    public void Dispose() => _database.Dispose();

    [Theory]
    [InlineData("expiry", "expiry")]
    [InlineData("expiry remind", "remind")]
    [InlineData("expiry remind reschedule", "reschedule")]
    [InlineData("expiry reconcile reschedule", "reconcile")]
    public void Run_MeetingWithReminders_KeepsTheTimesOfTheMostUrgent(string registered, string kept)
    {
        var names = registered.Split(' ');
        foreach (var (index, name) in names.Index())
        {
            Data.Reminders.Set("meeting", "meeting:a", name, OldDatabase.Now, TimeSpan.FromMilliseconds(index));
        }

        _database.RunStep();

        var left = Assert.Single(Data.Query("SELECT ReminderName, Period FROM reminder"));
        Assert.Equal(("reconcile", kept), (left.Get<string>("ReminderName"), names[left.Get<int>("Period")]));
    }

    [Fact]
    public void Run_RemindersOfOtherGrains_AreNotAffected()
    {
        Data.Reminders.Set("meeting", "meeting:a", "expiry", OldDatabase.Now, TimeSpan.FromDays(1));
        Data.Reminders.Set("meeting", "meeting:b", "remind", OldDatabase.Now, TimeSpan.FromMinutes(1));
        Data.Reminders.Set("pairing", "pairing:c", "expiry", OldDatabase.Now, TimeSpan.FromMinutes(1));

        _database.RunStep();

        Assert.Equal(
            ["reconcile", "reconcile", "expiry"],
            Data.Query("SELECT ReminderName FROM reminder ORDER BY GrainId").Select(row => row["ReminderName"])
        );
    }
}
