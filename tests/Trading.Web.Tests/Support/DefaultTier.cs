// Most tests of this project start a server, so a test is in the quick tier only if it says so.
[assembly: Trait(TestTier.Name, TestTier.Standard)]
