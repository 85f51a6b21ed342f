from = ab { $time }
