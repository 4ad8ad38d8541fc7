"""Films, series and photos: their cards, and what a player gets of them."""
